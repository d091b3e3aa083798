package io.flotilla.chaos.fault.operator;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Copies of data directories that are crash-consistent, as volume snapshots are. Closing deletes them. */
final class Snapshots implements AutoCloseable {
    private final ProcessCluster cluster;
    private final Path directory;

    Snapshots(FaultContext context) throws IOException {
        this.cluster = context.cluster();
        this.directory = Files.createTempDirectory(context.directory(), "snapshots");
    }

    /** Copies a broker's directory, once. A running broker is paused meanwhile. */
    void take(int broker) throws IOException {
        boolean isRunning = cluster.isRunning(broker);
        if (isRunning) {
            cluster.pause(broker);
        }
        try {
            copy(cluster.dataDirectory(broker), snapshotOf(broker));
        } finally {
            if (isRunning) {
                cluster.resume(broker);
            }
        }
    }

    /** Replaces a stopped broker's files. They are synced, since a later fault may cut the power. */
    void restore(int broker) throws IOException {
        Path data = cluster.dataDirectory(broker);
        DirectoryTree.clear(data);
        copy(snapshotOf(broker), data);
        SystemCommand.run("sync", "-f", data.toString());
    }

    private Path snapshotOf(int broker) {
        return directory.resolve(Integer.toString(broker));
    }

    private static void copy(Path from, Path to) throws IOException {
        SystemCommand.run("cp", "-aT", from.toString(), to.toString());
    }

    @Override
    public void close() throws IOException {
        DirectoryTree.delete(directory);
    }
}

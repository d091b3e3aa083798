package io.flotilla.chaos.backend.disk;

import io.flotilla.chaos.backend.local.Environment;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultRegistry;
import io.flotilla.chaos.fault.journal.Journal;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.UndoLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An environment in which brokers share the loopback address and have their own disks, which are recorded in the
 * journal.
 */
public final class DiskEnvironment implements Environment {
    private final Disks disks;
    private final Path directory;
    private final Journal journal;
    private final List<Long> entries = new ArrayList<>();

    /**
     * @param disks disks that are not created yet; the environment closes them
     * @param directory of the run
     */
    public DiskEnvironment(Disks disks, Path directory, Journal journal) {
        this.disks = disks;
        this.directory = directory;
        this.journal = journal;
    }

    @Override
    public String name() {
        return "local";
    }

    @Override
    public void prepared(ProcessCluster cluster) throws IOException {
        UndoLog undoLog = (kind, what, undo) -> entries.add(journal.add(kind, List.of(what), undo));
        for (int node : cluster.brokerIds()) {
            disks.make(node, directory, cluster.dataDirectory(node), undoLog);
        }
    }

    @Override
    public void register(FaultRegistry registry, FaultContext faultContext) {
        disks.register(registry, faultContext);
    }

    @Override
    public void close() {
        disks.close();
        entries.forEach(journal::done);
        entries.clear();
    }
}

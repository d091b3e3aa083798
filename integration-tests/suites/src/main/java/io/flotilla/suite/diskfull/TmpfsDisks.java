package io.flotilla.suite.diskfull;

import static java.util.Objects.requireNonNull;

import io.flotilla.chaos.backend.local.Environment;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultRegistry;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;

/** Gives each broker a small tmpfs, which can be filled to an exact level. Mounting requires root. */
final class TmpfsDisks implements Environment {
    private static final String SIZE = "size=384m";
    private static final String BALLAST = "ballast";
    private static final int BLOCK_BYTES = 1 << 20;

    private final Map<Integer, Path> mountPoints = new TreeMap<>();

    @Override
    public String name() {
        return "local";
    }

    @Override
    public void prepared(ProcessCluster cluster) throws IOException {
        for (int node : cluster.brokerIds()) {
            Path mountPoint = Files.createDirectories(cluster.dataDirectory(node));
            SystemCommand.run("mount", "-t", "tmpfs", "-o", SIZE, "tmpfs", mountPoint.toString());
            mountPoints.put(node, mountPoint);
        }
    }

    @Override
    public void register(FaultRegistry registry, FaultContext faultContext) {
        // The scenario fills these disks itself. The harness's full-disk fault allows brokers to exit, which they must
        // not do here.
    }

    /** Fills a broker's disk until at most {@code bytes} are free. */
    void fillUntilFree(int node, long bytes) throws IOException {
        Path ballast = ballast(node);
        byte[] block = new byte[BLOCK_BYTES];
        try (var filling = Files.newOutputStream(ballast, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long left = freeBytes(ballast) - bytes; left > 0; left = freeBytes(ballast) - bytes) {
                filling.write(block, 0, (int) Math.min(block.length, left));
            }
        }
    }

    /** Frees the space that was filled. */
    void freeSpace(int node) throws IOException {
        Files.deleteIfExists(ballast(node));
    }

    private Path ballast(int node) {
        return requireNonNull(mountPoints.get(node)).resolve(BALLAST);
    }

    private static long freeBytes(Path file) throws IOException {
        return Files.getFileStore(file).getUsableSpace();
    }

    @Override
    public void close() {
        for (Path mountPoint : mountPoints.values()) {
            try {
                SystemCommand.run("umount", "-l", mountPoint.toString());
            } catch (IOException failure) {
                throw new FaultException(mountPoint + " is still mounted; unmount it and its neighbours", failure);
            }
        }
        mountPoints.clear();
    }
}

package io.flotilla.chaos.backend.disk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.cluster.SystemCommand;
import io.flotilla.cluster.UndoLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A broker's own disk with a real file system, in a file that is mounted as a loop device. After a {@link PowerSwitch}
 * has cut its power, {@link #restore} brings back what had reached it. Needs root.
 *
 * <p>The caller closes a disk once nothing uses it. A JVM that ends without closing detaches its disks by a
 * shutdown hook; the kernel frees the loop device with the last use.
 */
public final class LoopDisk implements AutoCloseable {
    private static final int PROBE_MEBIBYTES = 1024;
    private static final int UNMOUNT_ATTEMPTS = 20;
    private static final String CANARY = "canary-";
    private static final String BALLAST = "ballast";
    private static final String PROBE = "is-it-off";
    private static final long PAGE_BYTES = 4096;

    /** A file system that can lose power. */
    public enum Kind {
        EXT4("mkfs.ext4", "-F"),
        XFS("mkfs.xfs", "-f");

        private final String maker;
        private final String force;

        Kind(String maker, String force) {
            this.maker = maker;
            this.force = force;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Path image;
    private final Path mountPoint;
    private final Thread detacher = new Thread(this::detach, "detach-disk");
    private boolean mounted;
    private int canaries;

    @GuardedBy("this")
    private boolean frozen;

    private LoopDisk(Path image, Path mountPoint) {
        this.image = image;
        this.mountPoint = mountPoint;
    }

    /**
     * Tries a power cut on such a disk, and returns the reason if this machine cannot do it.
     *
     * @param directory an empty one for the attempt
     */
    public static Optional<String> unsupportedReason(Kind kind, Path directory) {
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of("it mounts disks, which needs root");
        }
        Path mountPoint = directory.resolve("probe");
        try (LoopDisk disk = make(kind, directory.resolve("probe.image"), mountPoint, PROBE_MEBIBYTES, UndoLog.NONE);
                PowerSwitch power = PowerSwitch.arm(List.of(mountPoint))) {
            disk.writeCanary();
            power.cut();
            disk.restore();
            return disk.canarySurvived() ? Optional.of("cutting the power has no effect") : Optional.empty();
        } catch (IOException missing) {
            return Optional.of(String.valueOf(missing.getMessage()));
        }
    }

    /**
     * Makes an empty file system and mounts it.
     *
     * @param image the file, which takes only the space that is used
     * @param mountPoint a directory, made if it is missing
     * @param undoLog     is told of both before they are made
     * @throws IOException if that is not possible here, and why
     */
    static LoopDisk make(Kind kind, Path image, Path mountPoint, int mebibytes, UndoLog undoLog) throws IOException {
        undoLog.record("image", image.toString(), List.of("rm", "-f", image.toString()));
        undoLog.record("mount", mountPoint.toString(), List.of("umount", "-l", mountPoint.toString()));
        Files.createDirectories(mountPoint);
        try (FileChannel file = FileChannel.open(image, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(1), ((long) mebibytes << 20) - 1);
        }
        LoopDisk disk = new LoopDisk(image, mountPoint);
        try {
            SystemCommand.run(kind.maker, "-q", kind.force, image.toString());
            disk.mount();
            Files.deleteIfExists(mountPoint.resolve("lost+found")); // a broker's data directory is empty at first
            SystemCommand.run("sync", "-f", mountPoint.toString());
            Runtime.getRuntime().addShutdownHook(disk.detacher);
            return disk;
        } catch (IOException failure) {
            disk.detach();
            Files.deleteIfExists(image);
            throw failure;
        }
    }

    public Path mountPoint() {
        return mountPoint;
    }

    private void mount() throws IOException {
        SystemCommand.run("mount", "-o", "loop", image.toString(), mountPoint.toString());
        mounted = true;
    }

    private void unmount() throws IOException {
        thaw();
        for (int attempt = 1; ; attempt++) { // a killed process may hold files for a moment longer
            try {
                SystemCommand.run("umount", mountPoint.toString());
                mounted = false;
                return;
            } catch (IOException busy) {
                if (attempt == UNMOUNT_ATTEMPTS) {
                    throw busy;
                }
            }
        }
    }

    /**
     * Writes a file without making it durable, which a loss of power takes if nobody else syncs the disk before. It is a new
     * one each time: ext4 writes a file at once that was cut and written again.
     */
    public void writeCanary() throws IOException {
        Files.deleteIfExists(canary());
        canaries++;
        Files.writeString(canary(), canary().toString());
    }

    /** Whether that file is there with all that was written; somebody else's sync may have saved its bare name. */
    public boolean canarySurvived() {
        try {
            return Files.readString(canary()).equals(canary().toString());
        } catch (IOException gone) {
            return false;
        }
    }

    private Path canary() {
        return mountPoint.resolve(CANARY + canaries);
    }

    /** Fills the disk except for the given number of bytes, and a little that the file system reserves. */
    public void fillUpTo(long bytes) throws IOException {
        Path ballast = mountPoint.resolve(BALLAST);
        long size = Files.exists(ballast) ? Files.size(ballast) : 0;
        for (long piece = freeBytes() - bytes; piece >= PAGE_BYTES; piece = Math.min(piece, freeBytes() - bytes)) {
            try {
                // Only what is new: xfs wants space for the whole range, that which the file has included.
                SystemCommand.run(
                        "fallocate", "-o", Long.toString(size), "-l", Long.toString(piece), ballast.toString());
                size += piece;
            } catch (IOException tooMuch) {
                piece /= 2;
            }
        }
    }

    /** Frees that space. */
    public void releaseSpace() throws IOException {
        Files.deleteIfExists(mountPoint.resolve(BALLAST));
    }

    /** Bytes that are free, those for the superuser included. */
    public long freeBytes() throws IOException {
        return Files.getFileStore(mountPoint).getUnallocatedSpace();
    }

    /**
     * Has the file system turn read-only under its users, as it does on an error of its own; ext4 only. {@link #restore}
     * makes it writable, once nobody uses it.
     */
    public void turnReadOnly() throws IOException {
        SystemCommand.run("mount", "-o", "remount,abort", mountPoint.toString());
    }

    /**
     * Makes every write wait until {@link #thaw}. A process that waits there cannot be killed, so thaw the disk first.
     *
     * @throws IOException if the disk is not mounted, since that would freeze the file system that has its mount point
     */
    public synchronized void freeze() throws IOException {
        SystemCommand.run("mountpoint", mountPoint.toString());
        frozen = true; // first, since the kernel finishes a freeze whose command has timed out
        SystemCommand.run("fsfreeze", "--freeze", mountPoint.toString());
    }

    /** Lets writes continue. Does nothing unless the disk is frozen. */
    public synchronized void thaw() throws IOException {
        if (frozen) {
            SystemCommand.run(thawCommand().toArray(String[]::new));
            frozen = false;
        }
    }

    /** Also succeeds if the disk is not frozen, which fsfreeze reports as EINVAL. */
    List<String> thawCommand() {
        return List.of(
                "sh",
                "-c",
                "mountpoint \"$0\" && ! LC_ALL=C fsfreeze --unfreeze \"$0\" 2>&1 | grep -v 'Invalid argument'",
                mountPoint.toString());
    }

    /** Whether the disk refuses writes, as one without power does. */
    public boolean isOff() {
        Path probe = mountPoint.resolve(PROBE);
        try {
            Files.writeString(probe, PROBE);
            Files.delete(probe);
            return false;
        } catch (IOException refused) {
            return true;
        }
    }

    /** Remounts the disk after a power loss. */
    public void restore() throws IOException {
        unmount();
        mount();
    }

    @Override
    public void close() throws IOException {
        if (mounted) {
            unmount();
        }
        Files.deleteIfExists(image);
        try {
            Runtime.getRuntime().removeShutdownHook(detacher);
        } catch (IllegalStateException alreadyEnding) {
            // The hook finds nothing to do.
        }
    }

    private synchronized void detach() {
        if (mounted) {
            try {
                thaw();
                SystemCommand.run("umount", "-l", mountPoint.toString());
            } catch (IOException failure) {
                System.err.println("cannot detach " + mountPoint + ": " + failure.getMessage());
            }
        }
    }
}

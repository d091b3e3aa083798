package io.flotilla.raftlog.io;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/** File and directory operations that survive a power loss once the method returns. */
public final class DurableFiles {
    private static final String UNFINISHED = ".tmp";
    private static final int PART_BYTES = 64 * 1024;

    private DurableFiles() {}

    /** Replaces a file's content atomically: after a crash the file holds the old content or the new. */
    public static void replace(Path file, ByteBuffer content) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
        try (DiskFile written = DiskFile.open(unfinished, CREATE, TRUNCATE_EXISTING, WRITE)) {
            written.write(content.duplicate(), 0);
            written.force();
        }
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncDirectory(parentOf(file));
    }

    /** Renames a file or a directory atomically, within its parent directory. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncDirectory(parentOf(to));
    }

    /** Creates an empty file, unless it exists. */
    public static void createEmpty(Path file) throws IOException {
        DiskFile.open(file, CREATE, WRITE).close();
        syncDirectory(parentOf(file));
    }

    /** Makes creations, renames and deletions in a directory durable. */
    public static void syncDirectory(Path directory) throws IOException {
        try (DiskFile names = DiskFile.open(directory, READ)) {
            names.force();
        }
    }

    /** Syncs a file that other code in this process has written. */
    public static void syncFile(Path file) throws IOException {
        try (DiskFile written = DiskFile.open(file, WRITE)) {
            written.force();
        }
    }

    /**
     * Makes the writes of a terminated process durable by writing the same bytes again. A sync alone is not enough:
     * after a failed sync the kernel may hold pages that never reached the disk and consider them clean.
     */
    public static void rewrite(Path file) throws IOException {
        try (DiskFile written = DiskFile.open(file, READ, WRITE)) {
            long size = written.size();
            ByteBuffer part = ByteBuffer.allocate((int) Math.min(size, PART_BYTES));
            for (long at = 0; at < size; at += part.limit()) {
                part.clear().limit((int) Math.min(size - at, part.capacity()));
                written.read(part, at);
                written.write(part.flip(), at);
            }
            written.force();
        }
    }

    /** Creates a directory and its missing parents. */
    public static void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Path parent = parentOf(directory);
            createDirectory(parent);
            Files.createDirectory(directory);
            syncDirectory(parent);
        }
    }

    /** Deletes a directory recursively. A missing directory is not an error. */
    public static void deleteDirectory(Path directory) throws IOException {
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    Files.delete(file);
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure)
                        throws IOException {
                    if (failure != null) {
                        throw failure;
                    }
                    Files.delete(visited);
                    return FileVisitResult.CONTINUE;
                }
            });
            syncDirectory(parentOf(directory));
        } catch (NoSuchFileException absent) {
            syncDirectory(parentOf(directory));
        }
    }

    private static Path parentOf(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        if (parent == null) {
            throw new IllegalArgumentException(file + " is the root of its file system");
        }
        return parent;
    }
}

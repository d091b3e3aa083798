package io.flotilla.cli.output;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Writes small files atomically, so that a reader sees either the old or the new content, and a secret is never
 * readable by other users.
 */
public final class AtomicFile {
    private AtomicFile() {}

    /** Writes a file that only its owner can read. */
    public static void writeSecret(Path file, String text) throws IOException {
        replace(file, text, "rw-------");
    }

    /** Writes a file that everybody can read. */
    public static void writePublic(Path file, String text) throws IOException {
        replace(file, text, "rw-r--r--");
    }

    private static void replace(Path file, String text, String mode) throws IOException {
        Path absolute = file.toAbsolutePath();
        Path temporary = Files.createTempFile(absolute.getParent(), ".flotilla", ".tmp"); // only its owner can read it
        try {
            Files.writeString(temporary, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            if (hasModes(temporary)) {
                Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString(mode));
            }
            Files.move(temporary, absolute, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Ensures that a writable directory exists. If it has to be created, only its owner has access. */
    public static void ensureDirectory(Path directory) throws IOException {
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
                if (hasModes(directory)) {
                    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
                }
            }
        } catch (FileAlreadyExistsException file) {
            throw new IOException(file.getFile() + " is not a directory; name another path", file);
        } catch (AccessDeniedException closed) {
            throw new IOException("the directory " + directory + " cannot be created; name another path", closed);
        }
        if (!Files.isWritable(directory)) {
            throw new IOException("the directory " + directory + " is not writable; name another path");
        }
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}

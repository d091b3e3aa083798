package io.flotilla.broker.config.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Explains why a file or directory cannot be used. Java's own messages often contain only the path. */
public final class FileErrors {
    private FileErrors() {}

    /** Returns the reason without the path, which the caller adds. */
    public static String describe(IOException trouble) {
        if (trouble instanceof NoSuchFileException) {
            return "there is no such file";
        }
        if (trouble instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (trouble instanceof FileAlreadyExistsException) {
            return "a file is in its place";
        }
        String reason = trouble instanceof FileSystemException system && system.getReason() != null
                ? system.getReason()
                : trouble.getMessage();
        return reason == null ? trouble.getClass().getSimpleName() : reason;
    }
}

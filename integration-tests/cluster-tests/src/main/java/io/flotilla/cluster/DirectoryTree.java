package io.flotilla.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Deletes directories recursively. */
public final class DirectoryTree {
    private DirectoryTree() {}

    /** Deletes a directory and its contents. Nothing may be writing to it. */
    public static void delete(Path directory) throws IOException {
        clear(directory);
        Files.delete(directory);
    }

    /**
     * Deletes the contents of a directory and keeps the directory itself, which may be a mount point. Nothing may be
     * writing to it.
     */
    public static void clear(Path directory) throws IOException {
        List<Path> all;
        try (Stream<Path> walk = Files.walk(directory)) {
            all = walk.filter(path -> !path.equals(directory))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        for (Path path : all) {
            Files.delete(path);
        }
    }
}

package io.flotilla.raftlog.raft.ratis.legacy;

import io.flotilla.raftlog.io.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The empty marker file {@code shared-<incarnation>} next to a member's own files, which says that its log continues in
 * the shared log. Each opening has picked a new random incarnation, so records of an earlier one, or of a deleted group with
 * the same id, are ignored.
 *
 * <p>The marker is renamed to {@code shared-lost} when entries are found to be missing.
 */
record SharingMark(Path directory, long incarnation) {
    private static final Pattern NAME = Pattern.compile("shared-([0-9a-f]{16})");
    private static final String LOST = "shared-lost";

    /** Returns the mark in a directory, which need not exist. */
    static Optional<SharingMark> in(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> NAME.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> new SharingMark(directory, HexFormat.fromHexDigitsToLong(name.group(1))))
                    .findAny();
        }
    }

    static boolean isLostIn(Path directory) {
        return Files.exists(directory.resolve(LOST));
    }

    void remove() throws IOException {
        if (Files.isDirectory(directory)) {
            Files.deleteIfExists(path());
            DurableFiles.syncDirectory(directory);
        }
    }

    void lose() throws IOException {
        if (Files.exists(path())) {
            DurableFiles.rename(path(), directory.resolve(LOST));
        }
    }

    private Path path() {
        return directory.resolve("shared-" + HexFormat.of().toHexDigits(incarnation));
    }
}

package io.flotilla.raftlog.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names the copies that repairs keep for the operator, and limits their number. */
public final class Quarantine {
    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

    /** The most copies with one name. */
    static final int COPIES_MAX = 4;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Quarantine() {}

    /**
     * Returns the path for a copy, after creating its parent directory and deleting old copies beyond the limit. The first is kept, since
     * it may have records that later repairs no longer saw.
     */
    public static Path reserve(Path directory, String name, Instant time) throws IOException {
        DurableFiles.createDirectory(directory);
        Path place = directory.resolve(name + "-" + TIME.format(time));
        List<Path> surplus;
        try (Stream<Path> copies = Files.list(directory)) {
            surplus = copies.filter(copy -> String.valueOf(copy.getFileName()).startsWith(name + "-"))
                    .filter(copy -> !copy.equals(place))
                    .sorted()
                    .skip(1)
                    .sorted(Comparator.reverseOrder())
                    .skip(COPIES_MAX - 2L)
                    .toList();
        }
        for (Path copy : surplus) {
            if (Files.isDirectory(copy)) {
                DurableFiles.deleteDirectory(copy);
            } else {
                Files.delete(copy);
            }
            LOG.warn("deleted {}, because the quarantine keeps only {} copies", copy, COPIES_MAX);
        }
        return place;
    }
}

package io.flotilla.broker.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The location of a data directory. Earlier releases took the setting's text literally, including quotation marks and comments,
 * so the data may be in a directory of that name. A broker that used the intended directory would start empty.
 *
 * @param warning a possible problem with the location
 */
public record DataPath(Path path, Optional<String> warning) {
    private static final String IDENTITY = "meta.properties";
    private static final Path EMPTIED = Path.of("/tmp");

    /**
     * Returns the intended directory, or the one from an earlier release if only that has data.
     *
     * @param written the literal text
     * @param meant the intended path, absolute
     * @param hasData tests whether a directory holds the data
     */
    public static DataPath of(String written, Path meant, Predicate<Path> hasData) {
        return earlier(written, hasData)
                .filter(earlier -> !hasData.test(meant))
                .map(earlier -> new DataPath(
                        earlier,
                        Optional.of("the data is in '" + earlier
                                + "', where an earlier release put them; stop what runs there and move that"
                                + " directory to "
                                + meant)))
                .orElseGet(() -> new DataPath(meant, Optional.empty()));
    }

    /** Returns the directory that an earlier release derived from the text, if it has data. */
    public static Optional<Path> earlier(String written, Predicate<Path> hasData) {
        return literal(written).map(DataPath::absolute).filter(hasData);
    }

    /** Like {@link #of}, and also warns if the location is not permanent. */
    static DataPath ofBroker(String written, Path meant) {
        DataPath chosen = of(written, meant, DataPath::hasBroker);
        return chosen.warning().isPresent() ? chosen : new DataPath(meant, warningFor(written, meant));
    }

    private static Optional<String> warningFor(String written, Path meant) {
        if (literal(written)
                .filter(path -> !path.isAbsolute() && absolute(path).equals(meant))
                .isPresent()) {
            return Optional.of("the path resolves to " + meant
                    + " now, but depends on the broker's working directory; use an absolute path");
        }
        return meant.startsWith(EMPTIED)
                ? Optional.of("the system periodically empties " + EMPTIED + "; choose a persistent directory")
                : Optional.empty();
    }

    /** Adds to an invalid setting's problem that correcting the name does not move the broker's data. */
    static Setting withDataHint(Setting setting) {
        return setting.fault()
                .flatMap(fault -> earlier(setting.written().value(), DataPath::hasBroker)
                        .map(earlier -> setting.withFault(new ConfigProblem(
                                fault.why() + "; the broker's data is in '" + earlier + "'",
                                "first move '" + earlier
                                        + "' to the directory that you are going to name, or the broker starts empty;"
                                        + " then correct the value: "
                                        + fault.remedy()))))
                .orElse(setting);
    }

    /** Returns the text as a path, without unquoting or expansion. */
    private static Optional<Path> literal(String written) {
        try {
            return Optional.of(Path.of(written.strip()));
        } catch (InvalidPathException none) {
            return Optional.empty();
        }
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    /** Returns whether a data directory belongs to a cluster that was formed with a voter on this Raft port. */
    static boolean hasVoterAt(String directory, int raftPort) {
        try {
            return Files.readAllLines(Path.of(directory, IDENTITY)).stream()
                    .anyMatch(line -> line.matches("metadata\\.voters=.*:" + raftPort + "(,.*)?"));
        } catch (IOException | InvalidPathException noneOrReportedWhenOpened) {
            return false;
        }
    }

    private static boolean hasBroker(Path directory) {
        return Files.exists(directory.resolve(IDENTITY));
    }
}

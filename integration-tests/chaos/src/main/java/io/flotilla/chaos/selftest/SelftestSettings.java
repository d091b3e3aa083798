package io.flotilla.chaos.selftest;

import io.flotilla.chaos.inject.InjectedBug;
import io.flotilla.chaos.port.ClientKind;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * The settings of a selftest.
 *
 * @param directory holds the runs and the trial log; its path has no space, and it is new or from an earlier selftest,
 *     which is then resumed
 * @param client the client library; runs with another than Flotilla's go into a subdirectory
 * @param bugs the bugs to inject
 * @param firstSeed the seed of each bug's first run; later runs count up
 * @param seeds the number of runs per bug, 0 or more
 * @param cleanRuns the number of runs without a bug, which take the bugs' scenarios in turn; 0 or more
 * @param parallel the number of concurrent runs, 1 to 8; it does not change what a run does
 */
public record SelftestSettings(
        Path directory,
        ClientKind client,
        Set<InjectedBug> bugs,
        long firstSeed,
        int seeds,
        int cleanRuns,
        int parallel) {
    private static final int PARALLEL_MAX = 8;

    public SelftestSettings {
        directory = directory.toAbsolutePath().normalize();
        if (client != ClientKind.FLOTILLA) {
            directory = directory.resolve(client.name().toLowerCase(Locale.ROOT));
        }
        bugs = java.util.Collections.unmodifiableSet(new TreeSet<>(bugs));
        if (seeds < 0 || cleanRuns < 0) {
            throw new IllegalArgumentException(
                    seeds + " seeds and " + cleanRuns + " clean runs: each must be 0 or more");
        }
        if (parallel < 1 || parallel > PARALLEL_MAX) {
            throw new IllegalArgumentException(parallel + " runs at a time: must be from 1 to " + PARALLEL_MAX);
        }
    }
}

package io.flotilla.broker.disk;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The durations of the last probes of a disk, newest first. Probes that have not run yet count as zero. */
record ProbeWindow(List<Duration> durations) {
    static final int SIZE = 9;
    static final ProbeWindow EMPTY = new ProbeWindow(Collections.nCopies(SIZE, Duration.ZERO));

    /** Probes of this duration fill the window too slowly, so fewer of them decide. */
    private static final Duration LONG = Duration.ofSeconds(1);

    private static final int LONG_PROBES = 3;

    ProbeWindow with(Duration newest) {
        return new ProbeWindow(
                Stream.concat(Stream.of(newest), durations.stream()).limit(SIZE).toList());
    }

    Duration last() {
        return durations.get(0);
    }

    /**
     * Returns the median, unless two of the last four probes were much longer. This rises before the {@link #sustained} latency
     * of an equally slow disk, and falls after it.
     */
    Duration typical() {
        return atLeast(ranked(SIZE, SIZE / 2), ranked(LONG_PROBES + 1, LONG_PROBES - 1), LONG.dividedBy(10));
    }

    /** Returns the lower quartile, or the shortest of the last three probes if all of them were long. */
    Duration sustained() {
        return atLeast(ranked(SIZE, SIZE / 4), ranked(LONG_PROBES, 0), LONG);
    }

    private static Duration atLeast(Duration ofWindow, Duration recent, Duration recentMin) {
        return recent.compareTo(recentMin) >= 0 && recent.compareTo(ofWindow) > 0 ? recent : ofWindow;
    }

    /** @param rank 0 for the shortest of the {@code newest} probes */
    private Duration ranked(int newest, int rank) {
        return durations.stream().limit(newest).sorted().toList().get(rank);
    }
}

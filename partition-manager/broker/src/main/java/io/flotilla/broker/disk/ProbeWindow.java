package io.flotilla.broker.disk;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The durations of the last probes of a disk, newest first. Probes that have not run yet count as zero. */
record ProbeWindow(List<Duration> durations) {
    static final int SIZE = 9;
    static final ProbeWindow EMPTY = new ProbeWindow(Collections.nCopies(SIZE, Duration.ZERO));

    ProbeWindow with(Duration newest) {
        return new ProbeWindow(
                Stream.concat(Stream.of(newest), durations.stream()).limit(SIZE).toList());
    }

    Duration last() {
        return durations.get(0);
    }

    Duration median() {
        return ranked(SIZE / 2);
    }

    Duration lowerQuartile() {
        return ranked(SIZE / 4);
    }

    private Duration ranked(int rank) {
        return durations.stream().sorted().toList().get(rank);
    }
}

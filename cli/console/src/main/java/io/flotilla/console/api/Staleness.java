package io.flotilla.console.api;

import io.flotilla.cli.diagnosis.Observation;
import io.flotilla.console.monitor.Snapshot;
import java.time.Duration;
import java.util.Optional;

/**
 * Why a page shows old values.
 *
 * @param age of the values; empty if there are none
 */
record Staleness(String reason, Optional<Duration> age) {
    /** Returns empty if the last request succeeded. */
    static Optional<Staleness> of(Observation<?> observation, Snapshot snapshot) {
        return observation
                .failure()
                .map(failure -> new Staleness(
                        observation.failureText(),
                        observation
                                .last()
                                .map(known -> Duration.between(
                                        observation.lastAt(), snapshot.sample().at()))));
    }
}

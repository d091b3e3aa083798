package io.flotilla.console.monitor;

import io.flotilla.client.RecentGroupLag;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A group's lag over some of its topics.
 *
 * @param records the sum of the known lags; empty if none is known
 * @param partial whether the lag of some partition is unknown
 * @param age of the oldest unprocessed record
 */
public record GroupTotals(OptionalLong records, boolean partial, Optional<Duration> age) {
    public static GroupTotals of(List<RecentGroupLag.TopicLag> topics) {
        return new GroupTotals(
                topics.stream().flatMapToLong(topic -> topic.records().stream()).reduce(Long::sum),
                topics.stream().anyMatch(topic -> topic.unknownPartitionCount() > 0),
                topics.stream().flatMap(topic -> topic.age().stream()).max(Comparator.naturalOrder()));
    }
}

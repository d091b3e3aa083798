package io.flotilla.suite.archive;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Counters that only grow, and when they did. Threading: thread-safe. */
final class Progress {
    @GuardedBy("this")
    private final Map<TopicPartition, NavigableMap<Instant, Long>> counts = new HashMap<>();

    /** Notes that the records before this number have been acknowledged. */
    synchronized void acknowledged(TopicPartition partition, long count) {
        counts.computeIfAbsent(partition, first -> new TreeMap<>()).put(Instant.now(), count);
    }

    synchronized long before(TopicPartition partition, Instant time) {
        Map.Entry<Instant, Long> latest =
                counts.getOrDefault(partition, new TreeMap<>()).lowerEntry(time);
        return latest == null ? 0 : latest.getValue();
    }

    long now(TopicPartition partition) {
        return before(partition, Instant.MAX);
    }
}

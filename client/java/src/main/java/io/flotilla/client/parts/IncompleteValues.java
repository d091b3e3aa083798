package io.flotilla.client.parts;

import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.record.LogRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The incomplete values of one consumer, and the memory of their buffers. */
final class IncompleteValues {
    private final long bytesMax;
    private final Map<TopicPartition, Map<UUID, IncompleteValue>> byPartition = new HashMap<>();
    private final Set<IncompleteValue> stalestFirst = new LinkedHashSet<>();
    private long bytesHeld;

    IncompleteValues(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Adds a value, with a buffer if that fits. */
    void add(IncompleteValue value, LogRecord first) {
        if (bytesHeld + value.header.valueBytes() <= bytesMax) {
            value.allocate(first);
            bytesHeld += value.bytesHeld();
        }
        byPartition
                .computeIfAbsent(value.partition, none -> new LinkedHashMap<>())
                .put(value.header.series(), value);
        stalestFirst.add(value);
    }

    /** Frees {@code bytes} by releasing buffers of the stalest values that may be evicted, or none if those are too few. */
    void evictFor(int bytes, Predicate<IncompleteValue> mayEvict) {
        List<IncompleteValue> evicted = new ArrayList<>();
        long remaining = bytesHeld;
        for (IncompleteValue value : stalestFirst) {
            if (remaining + bytes > bytesMax && value.hasBuffer() && mayEvict.test(value)) {
                evicted.add(value);
                remaining -= value.bytesHeld();
            }
        }
        if (remaining + bytes <= bytesMax) {
            evicted.forEach(IncompleteValue::release);
            bytesHeld = remaining;
        }
    }

    /** Notes that a value has received a part. */
    void touch(IncompleteValue value) {
        stalestFirst.remove(value);
        stalestFirst.add(value);
    }

    void remove(IncompleteValue value) {
        if (stalestFirst.remove(value)) {
            bytesHeld -= value.bytesHeld();
            byPartition.computeIfPresent(value.partition, (partition, values) -> {
                values.remove(value.header.series());
                return values.isEmpty() ? null : values;
            });
        }
    }

    @Nullable
    IncompleteValue find(TopicPartition partition, UUID series) {
        return byPartition.getOrDefault(partition, Map.of()).get(series);
    }

    List<IncompleteValue> of(TopicPartition partition) {
        return List.copyOf(byPartition.getOrDefault(partition, Map.of()).values());
    }

    Set<TopicPartition> partitions() {
        return byPartition.isEmpty() ? Set.of() : Set.copyOf(byPartition.keySet());
    }

    /** The value whose latest part is the oldest; there must be one. */
    IncompleteValue stalest() {
        return stalestFirst.iterator().next();
    }

    int size() {
        return stalestFirst.size();
    }

    long bytesHeld() {
        return bytesHeld;
    }
}

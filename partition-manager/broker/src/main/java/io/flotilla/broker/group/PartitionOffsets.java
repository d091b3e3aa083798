package io.flotilla.broker.group;

import io.flotilla.raftlog.partition.PartitionId;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The offsets and timestamps that partition leaders reported. Unreported ones are absent.
 *
 * @param logStarts log start offsets, by partition
 * @param highWatermarks high watermarks, by partition
 * @param timestamps of the first record at or after each position, in milliseconds since the epoch, 0 or more; empty if there is
 *     no such record
 */
public record PartitionOffsets(
        Map<PartitionId, Long> logStarts,
        Map<PartitionId, Long> highWatermarks,
        Map<RecordPosition, OptionalLong> timestamps) {
    public static final PartitionOffsets NONE = new PartitionOffsets(Map.of(), Map.of(), Map.of());

    public PartitionOffsets {
        logStarts = Map.copyOf(logStarts);
        highWatermarks = Map.copyOf(highWatermarks);
        timestamps = Map.copyOf(timestamps);
    }

    /** Combines two reports about different partitions. */
    PartitionOffsets merge(PartitionOffsets more) {
        return new PartitionOffsets(
                both(logStarts, more.logStarts),
                both(highWatermarks, more.highWatermarks),
                both(timestamps, more.timestamps));
    }

    private static <K, V> Map<K, V> both(Map<K, V> one, Map<K, V> other) {
        Map<K, V> all = new HashMap<>(one);
        all.putAll(other);
        return all;
    }
}

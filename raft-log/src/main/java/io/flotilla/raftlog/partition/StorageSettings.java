package io.flotilla.raftlog.partition;

import java.time.Duration;
import lombok.With;

/**
 * The limits of a broker's partition storage. They may differ between brokers, since no replicated state depends on
 * them.
 *
 * @param entryBytesMax the largest Raft entry that a partition proposes, in bytes; 64 KiB to 16 MiB, at most the Raft
 *     host's own limit
 * @param entriesInFlightMax entries in flight per partition; 1 to 64. Only large entries are sent while another is in
 *     flight
 * @param checkpointBytes applied bytes after which a partition writes a checkpoint; 64 KiB or more
 * @param checkpointInterval the time after which it writes one if anything was applied; 1 s to 1 h
 * @param flushInterval the time between two background fsyncs of a partition's segments; 10 ms to 1 min
 * @param flushThreads threads that fsync segments and write checkpoints; 1 to 64
 * @param indexCacheBytes the block cache of the index database; 1 MiB or more
 * @param indexWriteBufferBytes the write buffers of the index database; 1 MiB or more
 * @param indexOpenFilesMax open files of the index database; 16 or more
 * @param retentionCheckInterval how often the broker checks for segments to delete; 100 ms to 1 day
 */
public record StorageSettings(
        int entryBytesMax,
        @With int entriesInFlightMax,
        long checkpointBytes,
        Duration checkpointInterval,
        Duration flushInterval,
        int flushThreads,
        long indexCacheBytes,
        long indexWriteBufferBytes,
        int indexOpenFilesMax,
        @With Duration retentionCheckInterval) {
    public static final StorageSettings DEFAULT = new StorageSettings(
            (1 << 20) + (64 << 10),
            4,
            16L << 20,
            Duration.ofSeconds(30),
            Duration.ofSeconds(1),
            2,
            32L << 20,
            32L << 20,
            256,
            Duration.ofMinutes(5));

    public StorageSettings {
        requireWithin("entryBytesMax", entryBytesMax, 64 << 10, 16 << 20);
        requireWithin("entriesInFlightMax", entriesInFlightMax, 1, 64);
        requireWithin("checkpointBytes", checkpointBytes, 64 << 10, Long.MAX_VALUE);
        requireWithin("checkpointInterval in ms", checkpointInterval.toMillis(), 1_000, 3_600_000);
        requireWithin("flushInterval in ms", flushInterval.toMillis(), 10, 60_000);
        requireWithin("flushThreads", flushThreads, 1, 64);
        requireWithin("indexCacheBytes", indexCacheBytes, 1 << 20, Long.MAX_VALUE);
        requireWithin("indexWriteBufferBytes", indexWriteBufferBytes, 1 << 20, Long.MAX_VALUE);
        requireWithin("indexOpenFilesMax", indexOpenFilesMax, 16, Integer.MAX_VALUE);
        requireWithin("retentionCheckInterval in ms", retentionCheckInterval.toMillis(), 100, 86_400_000);
    }

    private static void requireWithin(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " " + value + " is outside [" + min + ", " + max + "]");
        }
    }

    public StorageSettings withCheckpointEvery(long bytes, Duration interval) {
        return new StorageSettings(
                entryBytesMax,
                entriesInFlightMax,
                bytes,
                interval,
                flushInterval,
                flushThreads,
                indexCacheBytes,
                indexWriteBufferBytes,
                indexOpenFilesMax,
                retentionCheckInterval);
    }

    public StorageSettings withIndexMemory(long cacheBytes, long writeBufferBytes) {
        return new StorageSettings(
                entryBytesMax,
                entriesInFlightMax,
                checkpointBytes,
                checkpointInterval,
                flushInterval,
                flushThreads,
                cacheBytes,
                writeBufferBytes,
                indexOpenFilesMax,
                retentionCheckInterval);
    }
}

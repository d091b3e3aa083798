package io.flotilla.mirror.copy;

import io.flotilla.protocol.record.Compression;
import java.time.Duration;
import java.util.Optional;

/**
 * A mirror topic, with what the copying needs of its settings.
 *
 * @param sourceId the id of the source topic that it mirrors
 * @param tombstoneRetention the source's {@code delete.retention.ms}; empty if the topic is not compacted
 * @param batchBytes the size at which a batch ends, before compression
 */
public record MirroredTopic(
        String name,
        String sourceId,
        int partitionCount,
        Optional<Duration> tombstoneRetention,
        Compression compression,
        int batchBytes) {
    /** The largest batch that a topic accepts, whatever its settings. */
    public static final int BATCH_BYTES_LIMIT = 16 << 20;

    public boolean isCompacted() {
        return tombstoneRetention.isPresent();
    }
}

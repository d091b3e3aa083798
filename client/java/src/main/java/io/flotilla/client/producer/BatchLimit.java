package io.flotilla.client.producer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.client.metadata.TopicMetadata;

/**
 * The largest batch that a partition accepts, in bytes, as far as known. It has two sources: the topic's metadata and
 * the partition's leader, which is authoritative. The leader's value applies until the metadata changes.
 *
 * <p>Threading: thread-safe.
 */
final class BatchLimit {
    /** The topic setting that limits a batch. */
    static final String SETTING = "max.message.bytes";

    private static final int BYTES_MAX_DEFAULT = 1_048_588;

    /** Whatever a topic sets, a partition accepts no more than this, nor more than the segment size. */
    private static final int BYTES_MAX_MOST = 16 << 20;

    private static final String SEGMENT_SETTING = "segment.bytes";
    private static final int BYTES_MAX_LEAST = 1 << 10;
    private static final int NOTHING = 0;

    private volatile TopicMetadata topic;

    @GuardedBy("this")
    private int described;

    @GuardedBy("this")
    private int setLeaderLimit = NOTHING;

    BatchLimit(TopicMetadata topic) {
        this.topic = topic;
        this.described = limitOf(topic);
    }

    /** Applies the topic's current metadata. */
    @SuppressWarnings(
            "ReferenceEquality") // a fast path: this is called for each record, and the metadata rarely changes
    void described(TopicMetadata now) {
        if (now != topic) {
            update(now);
        }
    }

    private synchronized void update(TopicMetadata now) {
        int limit = limitOf(now);
        if (limit != described || now.metadataVersion() > topic.metadataVersion()) {
            setLeaderLimit = NOTHING;
        }
        described = limit;
        topic = now;
    }

    /** Returns the latest metadata. */
    TopicMetadata topic() {
        return topic;
    }

    /** Applies the limit that the partition's leader reported; 0 means none. */
    synchronized void setLeaderLimit(int bytes) {
        setLeaderLimit = bytes == NOTHING ? NOTHING : Math.max(bytes, BYTES_MAX_LEAST);
    }

    /**
     * Applies the limit from a RECORD_TOO_LARGE error, but never raises the limit. For a batch that was too large only
     * when decompressed, the error names a different, higher limit.
     */
    synchronized void onBatchTooLarge(int bytes) {
        setLeaderLimit(Math.min(bytes, batchBytesMax()));
    }

    /** Returns the size up to which records are collected in one batch. */
    synchronized int batchBytesMax() {
        return setLeaderLimit == NOTHING ? described : setLeaderLimit;
    }

    /**
     * Returns the size above which a record is rejected without being sent. The leader may not yet have seen a raised
     * limit, so a record between the two limits is sent in its own batch.
     */
    synchronized int recordBytesMax() {
        return Math.max(setLeaderLimit, described);
    }

    private static int limitOf(TopicMetadata topic) {
        int most = Math.min(BYTES_MAX_MOST, number(topic, SEGMENT_SETTING, BYTES_MAX_MOST));
        return Math.max(Math.min(number(topic, SETTING, BYTES_MAX_DEFAULT), most), BYTES_MAX_LEAST);
    }

    private static int number(TopicMetadata topic, String setting, int otherwise) {
        String configured = topic.config().get(setting);
        try {
            return configured == null ? otherwise : Integer.parseInt(configured.trim());
        } catch (NumberFormatException newerBroker) {
            return otherwise;
        }
    }
}

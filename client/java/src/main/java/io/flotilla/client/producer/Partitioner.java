package io.flotilla.client.producer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.metadata.TopicMetadata;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.KeyHash;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Chooses a record's partition: the one that the record names, else the hash of its key, else the topic's sticky
 * partition. The sticky partition changes after a batch's worth of bytes, so that batches fill up and partitions get
 * equal shares.
 *
 * <p>Threading: thread-safe.
 */
final class Partitioner {
    private final int stickyBytes;

    @GuardedBy("this")
    private final RandomGenerator random;

    @GuardedBy("this")
    private final Map<String, Sticky> stickyByTopic = new HashMap<>();

    /** @param stickyBytes the bytes of keyless records after which a topic's sticky partition changes */
    Partitioner(int stickyBytes, RandomGenerator random) {
        this.stickyBytes = stickyBytes;
        this.random = random;
    }

    /**
     * @param sizeBytes size of the record
     * @throws Refused UNKNOWN_PARTITION if the record names one that the topic does not have
     */
    int partitionOf(ProducerRecord record, TopicMetadata topic, int sizeBytes) {
        if (record.partition().isPresent()) {
            int partition = record.partition().getAsInt();
            if (partition >= topic.partitionCount()) {
                throw new Refused(
                        ErrorCode.UNKNOWN_PARTITION,
                        "topic " + topic.name() + " has partitions 0 to " + (topic.partitionCount() - 1)
                                + ", the record names partition " + partition,
                        Map.of("partition_count", Integer.toString(topic.partitionCount())));
            }
            return partition;
        }
        byte[] key = record.key();
        return key != null ? KeyHash.partitionOf(key, topic.partitionCount()) : sticky(topic, sizeBytes);
    }

    /** Drops the state of all other topics. */
    synchronized void keepOnly(Set<String> topics) {
        stickyByTopic.keySet().retainAll(topics);
    }

    private synchronized int sticky(TopicMetadata topic, int sizeBytes) {
        Sticky sticky = stickyByTopic.get(topic.name());
        if (sticky == null || sticky.bytesLeft <= 0 || sticky.partition >= topic.partitionCount()) {
            sticky = new Sticky(choose(topic), stickyBytes);
            stickyByTopic.put(topic.name(), sticky);
        }
        sticky.bytesLeft -= sizeBytes;
        return sticky.partition;
    }

    /** Chooses a random partition with a leader, or any partition if none has one. */
    @GuardedBy("this")
    private int choose(TopicMetadata topic) {
        int drawn = random.nextInt(topic.partitionCount());
        if (topic.leaderOf(drawn).isPresent()) { // nearly always, which saves looking at all partitions
            return drawn;
        }
        int[] led = IntStream.range(0, topic.partitionCount())
                .filter(partition -> topic.leaderOf(partition).isPresent())
                .toArray();
        return led.length == 0 ? drawn : led[random.nextInt(led.length)];
    }

    private static final class Sticky {
        private final int partition;
        private long bytesLeft;

        Sticky(int partition, long bytesLeft) {
            this.partition = partition;
            this.bytesLeft = bytesLeft;
        }
    }
}

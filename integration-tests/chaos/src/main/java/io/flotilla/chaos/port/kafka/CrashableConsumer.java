package io.flotilla.chaos.port.kafka;

import io.flotilla.chaos.port.OutOfRange;
import io.flotilla.chaos.port.ProducerPort;
import io.flotilla.chaos.port.ReceivedRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.StaleMemberEpochException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Wraps Kafka's single-threaded consumer so that another thread can end it as if its process had died.
 *
 * <p>Threading: one thread uses it; any may {@link #crash} it.
 */
final class CrashableConsumer {
    private final Consumer<byte[], byte[]> consumer;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile boolean ended;
    private String error = "";

    private CrashableConsumer(Consumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    static CrashableConsumer open(Map<String, Object> settings) {
        return new CrashableConsumer(
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
    }

    /**
     * Does something with the consumer.
     *
     * @throws IllegalStateException if it has ended
     */
    <T> T use(Function<Consumer<byte[], byte[]>, T> use) {
        lock.lock();
        try {
            if (ended) {
                throw new IllegalStateException("the consumer has ended");
            }
            return use.apply(consumer);
        } catch (KafkaException failure) {
            if (ended) {
                throw new IllegalStateException("the consumer has ended", failure);
            }
            throw failure;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for records; where nothing was committed it begins at the first one.
     *
     * @throws OutOfRange            if the next offset of a partition is outside of it
     * @throws IllegalStateException if the consumer has ended, or gives up where it should go on
     */
    List<ReceivedRecord> poll(Duration timeout) throws OutOfRange {
        try {
            return received(use(one -> one.poll(timeout)));
        } catch (LogTruncationException rolledBack) {
            throw new IllegalStateException("the log was truncated: " + rolledBack.getMessage(), rolledBack);
        } catch (OffsetOutOfRangeException outside) {
            return outOfRange(outside);
        } catch (NoOffsetForPartitionException nothingCommitted) {
            beginAtStart(nothingCommitted.partitions());
            return List.of();
        } catch (RetriableException | UnknownMemberIdException | StaleMemberEpochException passing) {
            // The latter two come from an OffsetFetch of a member whose session has expired. It joins again by itself.
            error = KafkaErrors.text(passing);
            return List.of();
        } catch (KafkaException fatal) {
            throw new IllegalStateException("the consumer gave up: " + KafkaErrors.text(fatal), fatal);
        }
    }

    /** Fetches follow at the first record of each partition. */
    void beginAtStart(Set<TopicPartition> partitions) {
        use(one -> {
            partitions.forEach(partition -> beginAtStart(one, partition));
            return partitions;
        });
    }

    /** The new group protocol can take a partition away at any time. */
    private static void beginAtStart(Consumer<byte[], byte[]> consumer, TopicPartition partition) {
        try {
            consumer.seekToBeginning(Set.of(partition));
        } catch (IllegalStateException failure) {
            if (consumer.assignment().contains(partition)) {
                throw failure;
            }
        }
    }

    /** Returns no records if the bounds are not available; the next poll tries again. */
    private List<ReceivedRecord> outOfRange(OffsetOutOfRangeException outside) throws OutOfRange {
        Map.Entry<TopicPartition, Long> one =
                outside.offsetOutOfRangePartitions().entrySet().iterator().next();
        Set<TopicPartition> partition = Set.of(one.getKey());
        long start;
        long end;
        try {
            start = bound(use(asked -> asked.beginningOffsets(partition)));
            end = bound(use(asked -> asked.endOffsets(partition)));
        } catch (RetriableException passing) {
            error = KafkaErrors.text(passing);
            return List.of();
        }
        throw new OutOfRange(KafkaErrors.text(outside), one.getValue(), start, end);
    }

    private static long bound(Map<TopicPartition, Long> ofOne) {
        return ofOne.values().iterator().next();
    }

    private static List<ReceivedRecord> received(ConsumerRecords<byte[], byte[]> records) {
        List<ReceivedRecord> all = new ArrayList<>(records.count());
        records.forEach(record -> all.add(new ReceivedRecord(
                KafkaClientFactory.partitionName(new TopicPartition(record.topic(), record.partition())),
                record.offset(),
                record.timestamp(),
                record.key(),
                record.value(),
                tombstoneIdIn(record.headers()))));
        return all;
    }

    private static byte @Nullable [] tombstoneIdIn(Headers headers) {
        Header header = headers.lastHeader(ProducerPort.TOMBSTONE_HEADER);
        return header == null ? null : header.value();
    }

    /** Returns and clears the last error that made a poll return nothing; empty if there was none. */
    String takeError() {
        String last = error;
        error = "";
        return last;
    }

    /** Closes the consumer gracefully, so that it leaves its group. */
    void close() {
        end(CloseOptions.groupMembershipOperation(GroupMembershipOperation.DEFAULT));
    }

    /** Closes the consumer without leaving its group. */
    void crash() {
        ended = true;
        consumer.wakeup(); // interrupts a poll, which releases the lock
        end(CloseOptions.timeout(Duration.ZERO).withGroupMembershipOperation(GroupMembershipOperation.REMAIN_IN_GROUP));
    }

    private void end(CloseOptions how) {
        lock.lock();
        try {
            consumer.close(how); // does nothing the second time
        } catch (KafkaException failure) {
            // It is closed even if it has stopped waiting for a commit, whose outcome stays unknown in the history.
            if (!(failure.getCause() instanceof RetriableException || failure.getCause() instanceof WakeupException)) {
                throw new IllegalStateException("closing the consumer failed: " + failure.getCause(), failure);
            }
        } finally {
            ended = true;
            lock.unlock();
        }
    }
}

package io.flotilla.mirror.source;

import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordHeader;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads the committed records of the source's partitions. It never resets a position: Kafka's consumer reports an offset that is
 * out of range, and a truncation that it finds by leader epochs.
 *
 * <p>Threading: confined to one thread, except for {@link #wakeup}.
 */
public final class SourceReader implements AutoCloseable {
    private static final int FETCH_BYTES_MAX = 4 << 20;

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final PollBudget budget;
    private final Set<org.apache.kafka.common.TopicPartition> assigned = new HashSet<>();
    private final Map<org.apache.kafka.common.TopicPartition, Long> seeks = new HashMap<>();
    private final Set<org.apache.kafka.common.TopicPartition> removed = new HashSet<>();
    private boolean assignmentChanged;

    /** Receives the results of a poll. It may call the reader. */
    public interface Listener {
        /**
         * @param records in order; may be empty
         * @param position the next offset to read, which is after the records and any gap that follows them
         * @param stableEnd the last stable offset that came with them
         */
        void read(TopicPartition partition, List<TypedRecord> records, long position, long stableEnd);

        /** The position is not in the source's log, or no longer. The partition has been removed from the reader. */
        void outOfRange(TopicPartition partition);

        /** The partition has been removed from the reader. */
        void failed(TopicPartition partition, SourceException cause);
    }

    private SourceReader(KafkaConsumer<byte[], byte[]> consumer, PollBudget budget) {
        this.consumer = consumer;
        this.budget = budget;
    }

    static SourceReader open(SourceSettings settings, Duration fetchWait) {
        Map<String, Object> all = settings.between(
                Map.of(
                        ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
                        FETCH_BYTES_MAX,
                        ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                        (int) fetchWait.toMillis(),
                        ConsumerConfig.RECEIVE_BUFFER_CONFIG,
                        -1), // the kernel's grows with the distance
                Map.of(
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                        "read_committed",
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "none",
                        ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                        false,
                        ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                        false,
                        ConsumerConfig.CHECK_CRCS_CONFIG,
                        true,
                        ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG,
                        ""));
        all.keySet().removeIf(key -> key.startsWith("group."));
        try {
            PollBudget budget = new PollBudget();
            return new SourceReader(new KafkaConsumer<>(all, new ByteArrayDeserializer(), budget), budget);
        } catch (KafkaException invalid) {
            throw SourceException.invalidSettings(invalid);
        }
    }

    /** Reads a partition from an offset on, beginning with the next poll. */
    public void add(TopicPartition partition, long offset) {
        if (removed.contains(SourceCluster.toKafka(partition))) {
            applyChanges(); // frees what was fetched before
        }
        assignmentChanged |= assigned.add(SourceCluster.toKafka(partition));
        seeks.put(SourceCluster.toKafka(partition), offset);
    }

    /** Stops reading a partition, and frees what was fetched of it. */
    public void remove(TopicPartition partition) {
        if (assigned.remove(SourceCluster.toKafka(partition))) {
            removed.add(SourceCluster.toKafka(partition));
            assignmentChanged = true;
        }
        seeks.remove(SourceCluster.toKafka(partition));
    }

    /** Pauses or resumes a partition that has been polled since it was added. */
    public void setPaused(TopicPartition partition, boolean paused) {
        List<org.apache.kafka.common.TopicPartition> one = List.of(SourceCluster.toKafka(partition));
        if (paused) {
            consumer.pause(one);
        } else {
            consumer.resume(one);
        }
    }

    public boolean isEmpty() {
        return assigned.isEmpty();
    }

    /** Waits for records of at least one partition, until the timeout or a {@link #wakeup}. */
    public void poll(Duration timeout, Listener listener) {
        ConsumerRecords<byte[], byte[]> polled;
        try {
            applyChanges();
            budget.reset();
            polled = consumer.poll(timeout);
        } catch (WakeupException woken) {
            return;
        } catch (InterruptException interrupted) {
            throw new CancellationException("reading the source was interrupted");
        } catch (OffsetOutOfRangeException outside) {
            removeAll(outside.partitions()).forEach(listener::outOfRange);
            return;
        } catch (KafkaException failure) {
            removeAll(concernedBy(failure))
                    .forEach(partition -> listener.failed(
                            partition, SourceException.of("give the records of " + partition, failure)));
            return;
        }
        polled.nextOffsets()
                .forEach((partition, next) -> listener.read(
                        SourceCluster.fromKafka(partition),
                        polled.records(partition).stream()
                                .map(SourceReader::converted)
                                .toList(),
                        next.offset(),
                        next.offset() + consumer.currentLag(partition).orElse(0)));
    }

    private void applyChanges() {
        if (assignmentChanged) {
            consumer.assign(assigned);
            removed.clear();
            assignmentChanged = false;
        }
        if (!seeks.isEmpty()) {
            seeks.forEach(consumer::seek);
            consumer.resume(seeks.keySet());
            seeks.clear();
        }
    }

    /** Kafka's consumer names the partition of a corrupt batch only in its message. */
    private Collection<org.apache.kafka.common.TopicPartition> concernedBy(KafkaException failure) {
        Set<String> words =
                Set.copyOf(Arrays.asList(String.valueOf(failure.getMessage()).split("\\.?(\\s|,|$)+", -1)));
        List<org.apache.kafka.common.TopicPartition> named = assigned.stream()
                .filter(partition -> failure instanceof TopicAuthorizationException denied
                        ? denied.unauthorizedTopics().contains(partition.topic())
                        : words.contains(partition.toString()))
                .toList();
        return named.isEmpty() && !(failure instanceof TopicAuthorizationException) ? assigned : named;
    }

    private List<TopicPartition> removeAll(Collection<org.apache.kafka.common.TopicPartition> partitions) {
        List<TopicPartition> ours =
                partitions.stream().map(SourceCluster::fromKafka).toList();
        ours.forEach(this::remove);
        return ours;
    }

    private static TypedRecord converted(org.apache.kafka.clients.consumer.ConsumerRecord<byte[], byte[]> record) {
        Header[] headers = record.headers().toArray();
        return new TypedRecord(
                new LogRecord(
                        record.offset(),
                        record.timestamp(),
                        record.key(),
                        record.value(),
                        headers.length == 0
                                ? List.of()
                                : Stream.of(headers)
                                        .map(header -> new RecordHeader(header.key(), header.value()))
                                        .toList()),
                record.timestampType() == TimestampType.LOG_APPEND_TIME);
    }

    /** Ends the current or the next {@link #poll}. */
    public void wakeup() {
        consumer.wakeup();
    }

    @Override
    public void close() {
        boolean interrupted = Thread.interrupted(); // Kafka's consumer would not finish closing
        consumer.close(CloseOptions.timeout(Duration.ZERO));
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.flotilla.broker.kafka;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.metadata.Limits;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.thirdparty.kafka.common.Uuid;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the batches of one connection with which an idempotent producer may begin in a partition that does not know it. Only a
 * producer's oldest unacknowledged batch may, because an older one could not be stored afterward. The batches behind it need no
 * permission: if it is stored, the partition knows the producer, and otherwise it refuses them.
 *
 * <p>Clients send sequence numbers in ascending order, and after an error go back to their oldest unacknowledged batch. So it is
 * enough to remember each producer's latest batch until that has been stored.
 *
 * <p>Threading: safe for all threads; {@link #admit} is called in the order of the requests.
 */
public final class SequenceOrder {
    /** Beyond this the connection does not keep the order of an unknown producer, and Kafka never does. */
    static final int TRACKED_MAX = 1_024;

    /** The topic is as the request has it, because this broker may learn of it between two batches. */
    private record Key(String topic, Uuid topicId, int partition, long producerId, short epoch) {
        // Hot: the generated methods are several times slower before the optimizing compiler has run.

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key
                    && partition == key.partition
                    && producerId == key.producerId
                    && epoch == key.epoch
                    && topic.equals(key.topic)
                    && topicId.equals(key.topicId);
        }

        @Override
        public int hashCode() {
            return 31 * (31 * (topic.hashCode() + topicId.hashCode()) + Long.hashCode(producerId)) + partition;
        }
    }

    private enum Position {
        /** The connection has no earlier batch that is in flight or has failed. */
        FIRST,
        /** The producer has gone back to this batch. */
        RETRY,
        BEHIND
    }

    @GuardedBy("this")
    private final Map<Key, Ticket> latest = new LinkedHashMap<>();

    /** Places a batch after the connection's earlier ones. Returns empty if it has no producer, or cannot be stored anyway. */
    public Optional<Ticket> admit(String topic, Uuid topicId, int partition, ByteBuffer bytes) {
        RecordBatch batch;
        try {
            batch = RecordBatch.at(bytes, bytes.position());
        } catch (Refused malformed) {
            return Optional.empty();
        }
        if (!batch.hasProducer() || topic.length() > Limits.TOPIC_NAME_LENGTH_MAX) {
            return Optional.empty();
        }
        Key key = new Key(topic, topicId, partition, batch.producerId(), batch.producerEpoch());
        return Optional.of(admit(key, batch.baseSequence()));
    }

    private synchronized Ticket admit(Key key, int sequence) {
        Ticket previous = latest.remove(key);
        Position position = Position.FIRST;
        if (previous != null) {
            position = isAfter(sequence, previous.sequence) ? Position.BEHIND : Position.RETRY;
        } else if (latest.size() == TRACKED_MAX) {
            latest.remove(latest.keySet().iterator().next());
            position =
                    Position.RETRY; // it may be one; otherwise a producer with more partitions would be refused forever
        }
        Ticket ticket = new Ticket(key, sequence, position);
        latest.put(key, ticket);
        return ticket;
    }

    /** Sequence numbers have 31 bits and wrap around. */
    private static boolean isAfter(int sequence, int other) {
        return (sequence - other) << 1 > 0;
    }

    synchronized int trackedCount() {
        return latest.size();
    }

    /** One batch. */
    public final class Ticket {
        private final Key key;
        private final int sequence;
        private final Position position;

        private Ticket(Key key, int sequence, Position position) {
            this.key = key;
            this.sequence = sequence;
            this.position = position;
        }

        /**
         * Tells whether the batch is its producer's oldest unacknowledged one.
         *
         * @param mayHaveOvertaken whether an older batch could still be in flight to a former leader. Then only a retry is known
         *     to be the oldest
         */
        public boolean isOldest(boolean mayHaveOvertaken) {
            return position == Position.RETRY || (position == Position.FIRST && !mayHaveOvertaken);
        }

        /** Reports that the batch has been stored. A failure need not be reported. */
        public void stored() {
            synchronized (SequenceOrder.this) {
                latest.remove(key, this);
            }
        }
    }
}

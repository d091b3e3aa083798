package io.flotilla.client.producer;

import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.ProducerSettings;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.admin.LeaderCalls;
import io.flotilla.client.transport.BlockingCalls;
import io.flotilla.client.transport.BrokerCalls;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.v1.AppendRequest;
import io.flotilla.protocol.v1.AppendResponse;
import io.flotilla.protocol.v1.ConditionalBatch;
import io.flotilla.protocol.v1.ProducerServiceGrpc;
import java.time.Clock;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Makes conditional appends. Each is one batch at sequence 0 of a producer epoch of its own, so the partition recognizes the retry
 * of an append that succeeded, and an append that failed affects no later one. Concurrent appends use different producer ids.
 *
 * <p>Threading: thread-safe; calls block.
 */
public final class ConditionalAppender {
    private static final int BATCH_BYTES_MAX = 16 << 20;

    private final LeaderCalls leaders;
    private final ProducerIdSource ids;
    private final Duration timeout;
    private final Clock clock;

    /** The ids that no append uses, with their next epochs. There are no more than there have been concurrent appends. */
    private final Deque<ProducerIdAndEpoch> idle = new ConcurrentLinkedDeque<>();

    public ConditionalAppender(BrokerCalls calls, LeaderCalls leaders, Duration timeout, Clock clock) {
        this.leaders = leaders;
        this.ids = new ProducerIdSource(calls, timeout);
        this.timeout = timeout;
        this.clock = clock;
    }

    /** As {@code FlotillaClient.appendAt}. */
    public long appendAt(TopicPartition partition, long expectedEndOffset, List<ProducerRecord> records) {
        if (expectedEndOffset < 0) {
            throw new IllegalArgumentException("the expected end offset " + expectedEndOffset + " is negative");
        }
        BatchBuilder batch = batchOf(partition, records);
        ProducerIdAndEpoch reused = idle.pollFirst();
        ProducerIdAndEpoch producer = reused != null ? reused : BlockingCalls.await(ids.allocate());
        boolean reusable = producer.producerEpoch() < Short.MAX_VALUE;
        try {
            ConditionalBatch conditional = ConditionalBatch.newBuilder()
                    .setExpectedEndOffset(expectedEndOffset)
                    .setRecordBatch(UnsafeByteOperations.unsafeWrap(
                            batch.build(producer.producerId(), producer.producerEpoch(), 0)))
                    .build();
            AppendResponse response = BlockingCalls.await(leaders.callCached(
                    partition,
                    ProducerServiceGrpc.getAppendMethod(),
                    named -> AppendRequest.newBuilder()
                            .setPartition(named)
                            .setConditional(conditional)
                            .build(),
                    timeout));
            return response.getAck().getLastOffset() + 1;
        } catch (Refused refused) {
            throw explained(refused);
        } catch (CancellationException interrupted) {
            reusable = false; // its retries continue
            throw interrupted;
        } finally {
            if (reusable) {
                idle.addFirst(new ProducerIdAndEpoch(producer.producerId(), (short) (producer.producerEpoch() + 1)));
            }
        }
    }

    private BatchBuilder batchOf(TopicPartition partition, List<ProducerRecord> records) {
        if (records.isEmpty()) {
            throw new IllegalArgumentException("a conditional append needs at least one record");
        }
        BatchBuilder batch = new BatchBuilder(ProducerSettings.DEFAULT.compression(), BATCH_BYTES_MAX);
        for (ProducerRecord record : records) {
            if (!record.topic().equals(partition.topic())
                    || record.partition().orElse(partition.partition()) != partition.partition()) {
                throw new IllegalArgumentException(record + " is not for " + partition);
            }
            if (!batch.tryAppend(
                    record.timestampMillis().orElseGet(clock::millis),
                    record.key(),
                    record.value(),
                    record.headers())) {
                throw new Refused(
                        ErrorCode.RECORD_TOO_LARGE,
                        records.size() + " records do not fit one batch of " + BATCH_BYTES_MAX
                                + " bytes; append fewer at a time");
            }
        }
        return batch;
    }

    /** An older broker does not see the payload, and says that there is none. */
    private static Refused explained(Refused refused) {
        return refused.code() == ErrorCode.INVALID_REQUEST
                        && String.valueOf(refused.getMessage()).contains("neither records nor")
                ? new Refused(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "the broker's release has no conditional append; upgrade the brokers to 0.4.0 or later",
                        refused.details(),
                        refused)
                : refused;
    }
}

package io.flotilla.simulation.year;

import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.AppendResult;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.ValidBatch;
import io.flotilla.simulation.year.TopicPlan.Content;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The idempotent producers of one topic. They append to the partition and to its model, and sometimes send a batch twice. */
final class SimulatedProducer {
    private static final int BATCH_BYTES_MAX = 8 << 10;
    private static final int FIXED_KEYS = 200;
    private static final int TRANSIENT_KEYS_LIVE = 50;
    private static final long TIMESTAMP_ERROR_MILLIS_MAX = 600_000;

    private record Sent(ValidBatch batch, long baseOffset) {}

    private final Content content;
    private final LogModel model;
    private final SplittableRandom random;
    private long producerId;
    private int sequence;
    private @Nullable Sent last;

    SimulatedProducer(Content content, LogModel model, SplittableRandom random) {
        this.content = content;
        this.model = model;
        this.random = random;
    }

    boolean hasKeys() {
        return content == Content.FIXED_KEYS || content == Content.TRANSIENT_KEYS;
    }

    void sendBatch(Partition partition, Moment now) {
        if (last != null && random.nextInt(20) == 0) {
            send(partition, last, true);
        }
        if (content == Content.NEW_PRODUCERS) {
            producerId++;
            sequence = 0;
        }
        long baseOffset = model.endOffset();
        BatchBuilder batch = new BatchBuilder(Compression.NONE, BATCH_BYTES_MAX);
        int count = 1 + random.nextInt(2);
        for (int i = 0; i < count; i++) {
            LogRecord record = recordAt(baseOffset + i, now);
            if (!batch.tryAppend(record.timestampMillis(), record.key(), record.value(), record.headers())) {
                throw new IllegalStateException(record + " does not fit into a batch of " + BATCH_BYTES_MAX + " bytes");
            }
            model.append(record, now);
        }
        ByteBuffer bytes = batch.build(producerId, (short) 0, sequence);
        sequence += count;
        last = new Sent(ValidBatch.check(bytes, BATCH_BYTES_MAX, hasKeys()), baseOffset);
        send(partition, last, false);
    }

    private void send(Partition partition, Sent sent, boolean duplicate) {
        AppendResult result = partition.append(sent.batch()).join();
        model.requireEqual(
                "the base offset and duplicate flag of an append",
                List.of(result.baseOffset(), result.duplicate()),
                List.of(sent.baseOffset(), duplicate));
    }

    private LogRecord recordAt(long offset, Moment now) {
        long timestampMillis =
                now.realMillis() + random.nextLong(-TIMESTAMP_ERROR_MILLIS_MAX, TIMESTAMP_ERROR_MILLIS_MAX);
        byte[] value = new byte[random.nextInt(200)];
        random.nextBytes(value);
        return switch (content) {
            case EVENTS, NEW_PRODUCERS -> new LogRecord(offset, timestampMillis, null, value, List.of());
            case UNSTAMPED -> new LogRecord(offset, RecordBatch.NO_TIMESTAMP, null, value, List.of());
            case FIXED_KEYS ->
                new LogRecord(offset, timestampMillis, anyKey(), random.nextInt(10) == 0 ? null : value, List.of());
            case TRANSIENT_KEYS ->
                offset % 2 == 0
                        ? new LogRecord(offset, timestampMillis, key(offset / 2), value, List.of())
                        : new LogRecord(
                                offset, timestampMillis, key(offset / 2 - TRANSIENT_KEYS_LIVE), null, List.of());
        };
    }

    /** Draws a key that has a value, or had one. */
    byte[] anyKey() {
        return content == Content.TRANSIENT_KEYS
                ? key(model.endOffset() / 2 - random.nextInt(4 * TRANSIENT_KEYS_LIVE))
                : key(random.nextInt(FIXED_KEYS));
    }

    private static byte[] key(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
}

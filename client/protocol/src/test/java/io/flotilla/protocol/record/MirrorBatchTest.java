package io.flotilla.protocol.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.error.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MirrorBatchTest {
    private static final long[] GAPS = {
        0, 0, 0, 1, 100, Integer.MAX_VALUE - 1L, Integer.MAX_VALUE, 1L << 31, 10_000_000_000L
    };
    private static final long[] TIMESTAMPS = {-1, 0, 5, 5, 5, -7, Long.MAX_VALUE, Long.MIN_VALUE};

    @Test
    void shouldCoverEveryOffsetWithValidBatchesThatHaveTheSameRecords() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            long start = random.nextLong(1L << 60);
            MirrorBatchBuilder builder =
                    new MirrorBatchBuilder(start, Compression.ofId(seed % 5), random.nextInt(1, 500));
            List<String> added = new ArrayList<>();
            List<RecordBatch> batches = new ArrayList<>();
            for (int step = 0; step < 30; step++) {
                long offset = builder.endOffset() + GAPS[random.nextInt(GAPS.length)];
                if (step == 29 || random.nextInt(8) == 0) {
                    batches.addAll(builder.takeUpTo(offset));
                } else {
                    LogRecord record = new LogRecord(
                            offset,
                            TIMESTAMPS[random.nextInt(TIMESTAMPS.length)],
                            null,
                            new byte[random.nextInt(90)],
                            List.of());
                    boolean logAppendTime = random.nextInt(3) == 0;
                    builder.add(record, logAppendTime);
                    added.add(record + " " + logAppendTime);
                }
            }

            List<String> read = new ArrayList<>();
            long end = start;
            for (RecordBatch built : batches) {
                RecordBatch batch = MirrorBatchValidator.validate(built.buffer(), 1 << 20);
                assertThat(batch.baseOffset()).as("seed %d", seed).isEqualTo(end);
                batch.records().forEach(record -> read.add(record + " " + batch.isLogAppendTime()));
                end = batch.lastOffset() + 1;
            }
            assertThat(end).as("seed %d", seed).isEqualTo(builder.endOffset());
            assertThat(read).as("seed %d", seed).isEqualTo(added);
            assertThat(builder.bytes()).isZero();
        }
    }

    @Test
    void shouldRejectWhatAMirrorDoesNotBuild() {
        BatchBuilder idempotent = new BatchBuilder(Compression.NONE, 100);
        assertThat(idempotent.tryAppend(1, null, null, List.of())).isTrue();
        RecordBatch produced = RecordBatch.at(idempotent.build(7, (short) 0, 0), 0);

        assertRejected(produced, "cannot have a producer");
        assertRejected(new TransactionMarker(7, (short) 0, true, 0).toBatch(1), "only a codec");
        assertRejected(BatchRewriter.extend(produced, 5), "must end with its last record");
        assertRejected(BatchRewriter.extend(produced, 0).withHeader(0, 99, -1), "largest timestamp");
        assertRejected(MirrorBatchBuilder.gap(0, 5, -1).withLogAppendTime(3), "without records");
        assertRejected(MirrorBatchBuilder.gap(-5, 0, -1), "offsets from 0");
    }

    private static void assertRejected(RecordBatch batch, String rule) {
        assertThatThrownBy(() -> MirrorBatchValidator.validate(batch.buffer(), 1 << 20))
                .isInstanceOf(Refused.class)
                .hasMessageContaining(rule);
    }
}

package io.flotilla.protocol.record;

import static io.flotilla.protocol.record.HandmadeFrames.bytes;
import static io.flotilla.protocol.record.HandmadeFrames.join;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.protocol.error.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Collects the cases of {@link BatchCases}, and puts each one's batch together from a header and the bytes behind it. */
final class CaseList {
    static final long TIME = 1_790_000_000_000L;

    static final List<LogRecord> RECORDS = List.of(
            new LogRecord(
                    0,
                    TIME,
                    "order-1".getBytes(UTF_8),
                    "placed".getBytes(UTF_8),
                    List.of(new RecordHeader("trace", bytes(0x0a, 0x1b)))),
            new LogRecord(1, TIME + 250, null, new byte[0], List.of()));

    /** {@link #RECORDS} in their plain form. */
    static final byte[] PLAIN = plain(RECORDS);

    private final List<BatchCase> cases = new ArrayList<>();

    List<BatchCase> all() {
        return List.copyOf(cases);
    }

    void add(BatchCase one) {
        cases.add(one);
    }

    void stores(String name, String what, Compression compression, byte[] stored) {
        stores(name, what, RECORDS, compression, stored);
    }

    void stores(String name, String what, List<LogRecord> records, Compression compression, byte[] stored) {
        cases.add(new BatchCase(name, what, Optional.empty(), batchOf(records, compression, stored), records));
    }

    /** Some codecs read it and others do not: refused since that was found out, and still to be read. */
    void storedOnce(String name, String what, Compression compression, byte[] stored) {
        cases.add(new BatchCase(
                name, what, Optional.of(ErrorCode.CORRUPT_BATCH), batchOf(RECORDS, compression, stored), RECORDS));
    }

    void refuses(String name, String what, ErrorCode why, Compression compression, byte[] stored) {
        refuses(name, what, why, RECORDS, compression, stored);
    }

    void refuses(
            String name, String what, ErrorCode why, List<LogRecord> records, Compression compression, byte[] stored) {
        cases.add(new BatchCase(name, what, Optional.of(why), batchOf(records, compression, stored), List.of()));
    }

    void changed(String name, String what, Optional<ErrorCode> refused, Consumer<ByteBuffer> change) {
        ByteBuffer batch = ByteBuffer.wrap(batchOf(RECORDS, Compression.NONE, PLAIN));
        change.accept(batch);
        cases.add(new BatchCase(
                name,
                what,
                refused,
                Batches.bytes(Batches.resealed(batch)),
                refused.isPresent() ? List.of() : RECORDS));
    }

    static byte[] plain(List<LogRecord> records) {
        return Batches.bytes(RecordBatch.at(builtOf(records), 0).recordsSection());
    }

    /** The header that the records have, and then the bytes given. */
    static byte[] batchOf(List<LogRecord> records, Compression compression, byte[] stored) {
        byte[] header = Arrays.copyOf(Batches.bytes(builtOf(records)), RecordBatch.HEADER_BYTES);
        ByteBuffer batch = ByteBuffer.wrap(join(header, stored));
        batch.putInt(RecordBatch.LENGTH_AT, batch.capacity() - RecordBatch.LENGTH_OVERHEAD_BYTES);
        batch.putShort(RecordBatch.ATTRIBUTES_AT, (short) compression.id());
        return Batches.bytes(Batches.resealed(batch));
    }

    private static ByteBuffer builtOf(List<LogRecord> records) {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, 1 << 26);
        for (LogRecord record : records) {
            if (!builder.tryAppend(record.timestampMillis(), record.key(), record.value(), record.headers())) {
                throw new AssertionError("no room for " + record);
            }
        }
        return builder.build(Batches.PRODUCER_ID, Batches.PRODUCER_EPOCH, Batches.BASE_SEQUENCE);
    }
}

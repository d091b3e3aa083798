package io.flotilla.protocol.record;

import static io.flotilla.protocol.record.CaseList.PLAIN;
import static io.flotilla.protocol.record.CaseList.RECORDS;
import static io.flotilla.protocol.record.CaseList.TIME;
import static io.flotilla.protocol.record.CaseList.batchOf;
import static io.flotilla.protocol.record.CaseList.plain;
import static io.flotilla.protocol.record.HandmadeFrames.bytes;
import static io.flotilla.protocol.record.HandmadeFrames.join;

import io.flotilla.protocol.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the cases of {@code batch-cases.txt}: batches of which brokers and clients might think differently. */
final class BatchCases {
    /** The file's head: how to read it. */
    static final String HEAD = """
            # Batches of which brokers and clients might think differently, each with what all have to make of it. BatchCasesTest
            # holds the broker's check and the Java reader to it, the Python client's tests its reader. The rule: what a broker
            # stores, or ever stored, every reader reads. So brokers take in only what all codecs read, and readers may read more.
            #
            # BatchCases makes this file: change it there, then run BatchCasesTest with -Dflotilla.batch-cases=write.
            #
            # Each case has these lines, after their first word:
            #   case    its name
            #   what    what is peculiar about it
            #   broker  "stores", if the topic has the largest max.message.bytes there is, 1,048,588; or "refuses" and the
            #           error code
            #   batch   the batch, which is whole and has the right checksum unless that is what the case is about
            #   record  for each record that readers get: offset, timestamp in milliseconds, key, value, and each header as
            #           key=value, all separated by one space. A batch that is refused and has records was stored by earlier
            #           brokers. Of one without records, readers may return anything or fail with an error that says so, in no
            #           more time and memory than they take for others.
            # Bytes are runs of hexadecimal digits, joined by +; a run with *N behind it is there N times in a row. null and empty
            # stand for what they say. Keys of headers are bytes too, those of the text in UTF-8.

            """;

    /** The largest {@code max.message.bytes} that a topic can have. */
    static final int BATCH_BYTES_MAX = 1_048_588;

    private final CaseList cases = new CaseList();

    private BatchCases() {}

    static List<BatchCase> all() {
        BatchCases made = new BatchCases();
        CodecCases.addTo(made.cases);
        made.records();
        made.header();
        return made.cases.all();
    }

    private void records() {
        List<LogRecord> times = new ArrayList<>();
        for (long time : new long[] {0, -1, Long.MAX_VALUE - 1, 5, 1L << 42}) {
            times.add(new LogRecord(times.size(), time, null, null, List.of()));
        }
        cases.stores(
                "timestamps",
                "no time, the first and nearly the last one, in no order",
                times,
                Compression.NONE,
                plain(times));
        List<RecordHeader> headers = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            headers.add(new RecordHeader(i % 3 == 0 ? "" : "ä", i % 2 == 0 ? null : new byte[i % 5]));
        }
        List<LogRecord> headed = List.of(new LogRecord(0, TIME, new byte[0], null, headers));
        cases.stores(
                "headers",
                "300 headers with empty and equal keys, and null and empty values",
                headed,
                Compression.NONE,
                plain(headed));
        List<LogRecord> unreadable =
                List.of(new LogRecord(0, TIME, null, null, List.of(new RecordHeader("a\ufffdb\ufffd", null))));
        cases.stores(
                "header-key-not-utf-8",
                "a header's key that is no UTF-8: readers put U+FFFD for what is malformed",
                unreadable,
                Compression.NONE,
                body(0, 0, 0, 1, 1, 2, 8, 'a', 0xff, 'b', 0xc3, 1));
        List<LogRecord> bare = List.of(new LogRecord(0, TIME, null, null, List.of()));
        cases.stores(
                "varints-too-long",
                "numbers in more bytes than they need",
                bare,
                Compression.NONE,
                join(
                        bytes(0xa2, 0x80, 0x00, 0),
                        bytes(0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0),
                        bytes(0x80, 0),
                        bytes(1),
                        bytes(1),
                        bytes(0x80, 0)));
        cases.refuses(
                "varint-endless",
                "a length in six bytes",
                ErrorCode.CORRUPT_BATCH,
                bare,
                Compression.NONE,
                bytes(0x8c, 0x80, 0x80, 0x80, 0x80, 0, 0, 0, 0, 1, 1, 0));
        cases.refuses(
                "record-attributes",
                "a record with attributes, which are reserved",
                ErrorCode.CORRUPT_BATCH,
                bare,
                Compression.NONE,
                body(1, 0, 0, 1, 1, 0));
        cases.refuses(
                "header-count-beyond",
                "more headers than the record has bytes for",
                ErrorCode.CORRUPT_BATCH,
                bare,
                Compression.NONE,
                body(0, 0, 0, 1, 1, 126));
        cases.refuses(
                "header-count-negative",
                "fewer headers than none",
                ErrorCode.CORRUPT_BATCH,
                bare,
                Compression.NONE,
                body(0, 0, 0, 1, 1, 1));
        cases.refuses(
                "header-key-null",
                "a header without a key",
                ErrorCode.CORRUPT_BATCH,
                bare,
                Compression.NONE,
                body(0, 0, 0, 1, 1, 2, 1, 1));
        cases.refuses(
                "key-beyond-record",
                "a key longer than its record",
                ErrorCode.CORRUPT_BATCH,
                bare,
                Compression.NONE,
                body(0, 0, 0, 100, 1, 0));
        cases.refuses(
                "bytes-in-record",
                "bytes behind a record's last field",
                ErrorCode.CORRUPT_BATCH,
                bare,
                Compression.NONE,
                body(0, 0, 0, 1, 1, 0, 0));
        cases.refuses(
                "offset-delta-gap",
                "a first record that is not the first",
                ErrorCode.INVALID_RECORD,
                bare,
                Compression.NONE,
                body(0, 0, 2, 1, 1, 0));
        cases.refuses(
                "timestamp-negative",
                "a time before 1970 that does not stand for none",
                ErrorCode.INVALID_RECORD,
                List.of(new LogRecord(0, 0, null, null, List.of())),
                Compression.NONE,
                body(0, 3, 0, 1, 1, 0));
        cases.refuses(
                "bytes-behind-records",
                "bytes behind the last record",
                ErrorCode.CORRUPT_BATCH,
                Compression.NONE,
                join(PLAIN, bytes(0)));
        cases.refuses(
                "records-missing",
                "fewer records than the header counts",
                ErrorCode.CORRUPT_BATCH,
                Compression.NONE,
                plain(RECORDS.subList(0, 1)));
    }

    /** A record of fields that take a byte each. */
    private static byte[] body(int... fields) {
        return join(bytes(fields.length * 2), bytes(fields));
    }

    private void header() {
        cases.changed(
                "max-timestamp-unset",
                "a max timestamp that its client left out: brokers put it right",
                Optional.empty(),
                batch -> batch.putLong(RecordBatch.MAX_TIMESTAMP_AT, -1));
        cases.changed(
                "producer-without-id",
                "no producer, but a sequence and an epoch, which mean nothing then",
                Optional.empty(),
                batch -> batch.putLong(RecordBatch.PRODUCER_ID_AT, -1));
        cases.changed(
                "codec-5",
                "a codec that nobody knows",
                Optional.of(ErrorCode.UNSUPPORTED_COMPRESSION),
                batch -> batch.putShort(RecordBatch.ATTRIBUTES_AT, (short) 5));
        cases.changed(
                "record-count-zero",
                "no records by the header's count",
                Optional.of(ErrorCode.INVALID_RECORD),
                batch -> batch.putInt(RecordBatch.RECORD_COUNT_AT, 0));
        cases.changed(
                "last-offset-beyond",
                "more offsets than records",
                Optional.of(ErrorCode.INVALID_RECORD),
                batch -> batch.putInt(RecordBatch.LAST_OFFSET_DELTA_AT, 7));
        cases.changed(
                "magic-1",
                "the format of clients older than Kafka 0.11",
                Optional.of(ErrorCode.UNSUPPORTED_VERSION),
                batch -> batch.put(RecordBatch.MAGIC_AT, (byte) 1));
        byte[] damaged = batchOf(RECORDS, Compression.NONE, PLAIN);
        damaged[damaged.length - 1] ^= (byte) 1;
        cases.add(new BatchCase(
                "crc-wrong", "a bit that changed", Optional.of(ErrorCode.CORRUPT_BATCH), damaged, List.of()));
    }
}

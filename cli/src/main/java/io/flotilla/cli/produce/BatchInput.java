package io.flotilla.cli.produce;

import io.flotilla.cli.input.RecordLine;
import io.flotilla.cli.input.RecordReader;
import io.flotilla.cli.input.UnreadableInput;
import io.flotilla.client.ProducerRecord;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a whole input into memory, for an append of one batch. It stops as soon as no batch could hold the records. */
final class BatchInput {
    /** The size of the largest batch before compression. Topics may allow less. */
    private static final int BYTES_MAX = 16 << 20;

    /** A record's length, attributes, two deltas, two lengths and header count take at least a byte each. */
    private static final int RECORD_OVERHEAD_BYTES_MIN = 7;

    private static final int HEADER_OVERHEAD_BYTES_MIN = 2;

    private BatchInput() {}

    /**
     * @throws UnreadableInput as {@link RecordReader#next} does
     * @throws Refused RECORD_TOO_LARGE, with the line at which the records exceed a batch
     */
    static List<ProducerRecord> read(RecordReader lines, Function<RecordLine, ProducerRecord> toRecord)
            throws IOException {
        List<ProducerRecord> records = new ArrayList<>();
        long bytes = 0;
        for (RecordLine line = lines.next(); line != null; line = lines.next()) {
            ProducerRecord record = toRecord.apply(line);
            bytes += bytesMin(record);
            if (bytes > BYTES_MAX) {
                throw new Refused(
                        ErrorCode.RECORD_TOO_LARGE,
                        "the records up to line " + lines.lineNumber() + " exceed " + (BYTES_MAX >> 20)
                                + " MiB, the size of the largest batch");
            }
            records.add(record);
        }
        return records;
    }

    /** A lower bound, so that nothing is rejected that fits. The client checks the exact size. */
    private static long bytesMin(ProducerRecord record) {
        long bytes = RECORD_OVERHEAD_BYTES_MIN + lengthOf(record.key()) + lengthOf(record.value());
        for (RecordHeader header : record.headers()) {
            bytes += HEADER_OVERHEAD_BYTES_MIN
                    + lengthOf(header.value())
                    + header.key().length();
        }
        return bytes;
    }

    private static long lengthOf(byte @Nullable [] field) {
        return field == null ? 0 : field.length;
    }
}

package io.flotilla.cli.input;

import io.flotilla.protocol.record.RecordHeader;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One line of input as a record.
 *
 * @param partition where the record was exported from; only a JSON line has one, as well as headers and a timestamp
 */
@SuppressWarnings("ArrayRecordComponent") // never compared: bytes go from stdin to the broker
public record RecordLine(
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<RecordHeader> headers,
        OptionalLong timestampMillis,
        OptionalInt partition) {
    RecordLine(byte @Nullable [] key, byte[] value) {
        this(key, value, List.of(), OptionalLong.empty(), OptionalInt.empty());
    }

    /** Splits a line at the first separator. A line without one is a value without a key. */
    static RecordLine parse(byte[] line, KeySeparator separator) {
        int at = separator.indexIn(line, 0);
        return at < 0
                ? new RecordLine(null, line)
                : new RecordLine(
                        Arrays.copyOf(line, at), Arrays.copyOfRange(line, at + separator.length(), line.length));
    }
}

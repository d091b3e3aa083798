package io.flotilla.cli.input;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One line of input as the key and value of a record. */
@SuppressWarnings("ArrayRecordComponent") // never compared: bytes go from stdin to the broker
public record RecordLine(byte @Nullable [] key, byte[] value) {

    /** Splits a line at the first separator. A line without one is a value without a key. */
    static RecordLine parse(byte[] line, KeySeparator separator) {
        int at = separator.indexIn(line, 0);
        return at < 0
                ? new RecordLine(null, line)
                : new RecordLine(
                        Arrays.copyOf(line, at), Arrays.copyOfRange(line, at + separator.length(), line.length));
    }
}

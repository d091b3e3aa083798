package io.flotilla.console.records;

import io.flotilla.client.ConsumerRecord;
import io.flotilla.console.decode.Decoded;
import io.flotilla.console.decode.Decoders;
import io.flotilla.console.decode.Format;
import java.util.Optional;

/**
 * A record in a list.
 *
 * @param startOffset from which to read it again
 * @param key empty if it is null, like {@code value}
 */
record RecordRow(
        int partition, long offset, long startOffset, long timestamp, Optional<Decoded> key, Optional<Decoded> value) {
    static RecordRow of(ConsumerRecord record, Decoders decoders, Format format) {
        return new RecordRow(
                record.partition().partition(),
                record.offset(),
                record.startOffset(),
                record.timestampMillis(),
                Optional.ofNullable(record.key()).map(key -> decoders.keys().preview(key, Format.AUTO)),
                Optional.ofNullable(record.value())
                        .map(value ->
                                decoders.valuesOf(record.partition().topic()).preview(value, format)));
    }
}

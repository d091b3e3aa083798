package io.flotilla.protocol.record;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.Map;

/** Creates the errors for rejected batches. Each names the offending value in its message and in its details. */
final class BatchFault {
    private BatchFault() {}

    /** The bytes are corrupt. */
    static Refused corrupt(String message, String name, long value) {
        return new Refused(ErrorCode.CORRUPT_BATCH, message, Map.of(name, Long.toString(value)));
    }

    /** The records cannot be decompressed; {@code cause} is the codec's exception. */
    static Refused undecodable(Compression codec, Throwable cause) {
        return new Refused(
                ErrorCode.CORRUPT_BATCH,
                "the records cannot be inflated by " + codec + ": " + cause.getMessage(),
                Map.of("codec", codec.toString()),
                cause);
    }

    /** The bytes are intact, but violate a rule. */
    static Refused invalid(String message, String name, long value) {
        return new Refused(ErrorCode.INVALID_RECORD, message, Map.of(name, Long.toString(value)));
    }

    static Refused unsupportedMagic(byte magic) {
        return new Refused(
                ErrorCode.UNSUPPORTED_VERSION,
                "batch has magic " + magic + ", the format of clients older than Kafka 0.11; only magic 2 is stored",
                Map.of("magic", Byte.toString(magic)));
    }

    static Refused tooLargeIn(Compression codec, long sizeBytes, long maxBytes) {
        return new Refused(
                ErrorCode.RECORD_TOO_LARGE,
                "batch of " + sizeBytes + " bytes exceeds the limit of " + maxBytes + " bytes with the topic's codec, "
                        + codec + "; send smaller batches, or raise max.message.bytes",
                Map.of("codec", codec.toString(), "max_bytes", Long.toString(maxBytes)));
    }

    static Refused tooLarge(String what, long sizeBytes, long maxBytes) {
        return new Refused(
                ErrorCode.RECORD_TOO_LARGE,
                what + " of " + sizeBytes + " bytes exceeds the limit of " + maxBytes + " bytes",
                Map.of("size_bytes", Long.toString(sizeBytes), "max_bytes", Long.toString(maxBytes)));
    }
}

package io.flotilla.broker.grpc.wire;

import io.flotilla.broker.replica.PartitionName;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.v1.TopicPartition;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Converts the ids of topics, operations and requests. On the wire they are 32 hexadecimal digits; hyphens are ignored. */
public final class WireIds {
    private static final int DIGITS = 32;

    private WireIds() {}

    public static String text(UUID id) {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(id.getMostSignificantBits()) + hex.toHexDigits(id.getLeastSignificantBits());
    }

    /** @throws Refused INVALID_REQUEST if it is malformed */
    public static UUID operation(String text) {
        return parse(text)
                .orElseThrow(() -> new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "'" + text + "' is not an operation id, which has " + DIGITS
                                + " hexadecimal digits; list the operations to find it",
                        Map.of("operation_id", text)));
    }

    /**
     * Parses a request id; empty if the caller sent none.
     *
     * @throws Refused INVALID_REQUEST if it is malformed
     */
    public static Optional<UUID> request(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<UUID> id = parse(text);
        if (id.isEmpty()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "request_id '" + text + "' does not have " + DIGITS
                            + " hexadecimal digits; generate them at random, once for all attempts of a call,"
                            + " or send none",
                    Map.of("request_id", text));
        }
        return id;
    }

    /**
     * Parses a topic id; empty if the caller sent none.
     *
     * @throws Refused INVALID_REQUEST if it is malformed
     */
    public static Optional<UUID> topic(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<UUID> id = parse(text);
        if (id.isEmpty()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "'" + text + "' is not a topic id, which has " + DIGITS
                            + " hexadecimal digits; describe the topic to find it, or send none",
                    Map.of("topic_id", text));
        }
        return id;
    }

    /**
     * Converts a partition's name and optional topic id.
     *
     * @throws Refused INVALID_REQUEST if the topic id is malformed
     */
    public static PartitionName partition(TopicPartition partition) {
        return new PartitionName(partition.getTopic(), partition.getPartition(), topic(partition.getTopicId()));
    }

    private static Optional<UUID> parse(String text) {
        String digits = text.replace("-", "");
        if (digits.length() != DIGITS || !digits.chars().allMatch(HexFormat::isHexDigit)) {
            return Optional.empty();
        }
        return Optional.of(new UUID(
                Long.parseUnsignedLong(digits.substring(0, DIGITS / 2), 16),
                Long.parseUnsignedLong(digits.substring(DIGITS / 2), 16)));
    }

    /** The id that the caller chose, or else a random one. */
    public static UUID chosenOperation(String text) {
        return text.isEmpty() ? UUID.randomUUID() : operation(text);
    }
}

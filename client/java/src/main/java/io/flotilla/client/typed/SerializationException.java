package io.flotilla.client.typed;

/**
 * Thrown when a key or value cannot be serialized. The record is not sent, and the cause is the serializer's exception.
 */
public final class SerializationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SerializationException(String topic, String part, RuntimeException cause) {
        super(
                "the " + part + " of a record for topic " + topic + " cannot be serialized, nothing is sent: "
                        + cause.getMessage(),
                cause);
    }
}

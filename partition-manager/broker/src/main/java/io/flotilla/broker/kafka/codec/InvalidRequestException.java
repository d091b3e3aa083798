package io.flotilla.broker.kafka.codec;

/** Thrown for a frame that is not a valid request. The broker can only close the connection. */
public final class InvalidRequestException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidRequestException(String message) {
        super(message);
    }

    InvalidRequestException(String message, Throwable cause) {
        super(message, cause);
    }
}

package io.flotilla.chaos.fault;

/** Thrown if a fault cannot be armed, has no effect, or cannot be undone. */
public final class FaultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public FaultException(String message) {
        super(message);
    }

    public FaultException(String message, Throwable cause) {
        super(message, cause);
    }
}

package io.flotilla.client;

/**
 * Thrown by {@link Consumer#poll} after {@link Consumer#wakeup()}. Nothing is lost, and the next poll continues
 * normally.
 */
public final class WakeupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public WakeupException() {
        super("the consumer was woken up");
    }
}

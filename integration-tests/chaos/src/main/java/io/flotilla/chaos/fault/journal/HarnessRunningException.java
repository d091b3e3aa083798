package io.flotilla.chaos.fault.journal;

/** Thrown if a run cannot be cleaned up because its harness is still running. */
public final class HarnessRunningException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    HarnessRunningException(String message) {
        super(message);
    }
}

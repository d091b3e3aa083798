package io.flotilla.metadata;

import java.util.UUID;

/**
 * A long-running job and its status. It survives broker failures, since all its state is in the metadata.
 *
 * @param startedAtMillis milliseconds since the epoch
 * @param partitionsAtStart the number of affected partitions when it started; 0 if unknown
 * @param endedAtMillis milliseconds since the epoch; 0 while it runs
 * @param message its result, or the reason why it ended; may be empty
 */
public record Operation(
        UUID id,
        Job job,
        State state,
        long startedAtMillis,
        int partitionsAtStart,
        long endedAtMillis,
        String message) {
    /** The status of an operation. */
    public enum State {
        RUNNING,
        DONE,
        FAILED,
        CANCELLED
    }

    public static Operation started(UUID id, Job job, long startedAtMillis, int partitions) {
        return new Operation(id, job, State.RUNNING, startedAtMillis, partitions, 0, "");
    }

    public Operation withMessage(String what) {
        return new Operation(id, job, state, startedAtMillis, partitionsAtStart, endedAtMillis, what);
    }

    public boolean isRunning() {
        return state == State.RUNNING;
    }

    public Operation ended(State how, long atMillis, String why) {
        return new Operation(id, job, how, startedAtMillis, partitionsAtStart, atMillis, why);
    }
}

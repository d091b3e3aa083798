package io.flotilla.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A long-running operation and its progress, as far as the responding broker knows.
 *
 * @param id 32 hexadecimal digits
 * @param endedAt empty while it is running
 * @param partitionsAtStart the number of partitions that it affected when it started; 0 if that was unknown, as for a
 *     rebalance
 * @param partitionsRemaining the number of partitions that are waiting or moving; 0 once it has ended
 * @param message why it ended as it did; empty while it is running or if there is nothing to report
 * @param remaining some of the remaining partitions; only {@link Admin#operation} returns them
 */
public record OperationDescription(
        String id,
        OperationJob job,
        OperationState state,
        Instant startedAt,
        Optional<Instant> endedAt,
        int partitionsAtStart,
        int partitionsRemaining,
        String message,
        List<MovingPartition> remaining) {
    public OperationDescription {
        remaining = List.copyOf(remaining);
    }

    public boolean isRunning() {
        return state == OperationState.RUNNING;
    }
}

package io.flotilla.raftlog.partition.state;

import io.flotilla.protocol.error.EndOffsetMismatch;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.partition.AppendResult;
import io.flotilla.raftlog.partition.rules.AppendOutcome;
import io.flotilla.raftlog.partition.rules.BatchMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The state machine's result for the batches of one entry.
 *
 * @param ofBatches one outcome per batch, in the entry's order
 * @param leaderEpoch the epoch of the leader that proposed the entry
 * @param appendTimeMillis that leader's cluster time until {@link #inWallTime} converts it, in milliseconds since the
 *     epoch
 */
public record AppendOutcomes(List<AppendOutcome> ofBatches, int leaderEpoch, long appendTimeMillis) {
    /** The result of an entry that has no batch, or only a part of one. */
    public static final AppendOutcomes NONE = new AppendOutcomes(List.of(), 0, 0);

    public AppendOutcomes {
        ofBatches = List.copyOf(ofBatches);
    }

    /** Returns these outcomes with their append times converted to wall-clock times for a client. */
    public AppendOutcomes inWallTime(SteadyClock clock) {
        List<AppendOutcome> converted = new ArrayList<>(ofBatches);
        converted.replaceAll(appendOutcome -> appendOutcome instanceof AppendOutcome.Duplicate duplicate
                ? new AppendOutcome.Duplicate(duplicate
                        .original()
                        .appendedAt(clock.toWallMillis(duplicate.original().appendTimeMillis())))
                : appendOutcome);
        return new AppendOutcomes(converted, leaderEpoch, clock.toWallMillis(appendTimeMillis));
    }

    /**
     * Returns the location of a batch.
     *
     * @param batch its index in the entry, from 0
     * @throws io.flotilla.protocol.error.LogException if it was not appended
     */
    public AppendResult resultOf(int batch) {
        return ofBatches.get(batch).match(new AppendOutcome.Cases<>() {
            @Override
            public AppendResult accepted(AppendOutcome.Accepted accepted) {
                return new AppendResult(
                        accepted.baseOffset(), accepted.lastOffset(), leaderEpoch, false, appendTimeMillis);
            }

            @Override
            public AppendResult duplicate(AppendOutcome.Duplicate duplicate) {
                BatchMetadata first = duplicate.original();
                return new AppendResult(
                        first.baseOffset(),
                        first.lastOffset(),
                        first.leaderEpoch(),
                        true,
                        first.appendTimeMillis(),
                        first.maxTimestamp(),
                        false);
            }

            @Override
            public AppendResult refused(AppendOutcome.Refusal refusal) {
                throw toError(refusal.code(), refusal.expected(), refusal.actual());
            }

            @Override
            public AppendResult mismatch(AppendOutcome.Mismatch mismatch) {
                throw new EndOffsetMismatch(mismatch.expectedEndOffset(), mismatch.endOffset());
            }
        });
    }

    private static Refused toError(ErrorCode reason, int expected, int actual) {
        if (reason == ErrorCode.OVERLOADED) {
            return new Refused(
                    reason,
                    "the partition tracks " + actual
                            + " producers that wrote within the last hour, which is the limit for detecting duplicates;"
                            + " retry later, or use fewer, longer-lived producers",
                    Map.of("producers", Integer.toString(actual), "producers_max", Integer.toString(expected)));
        }
        if (reason == ErrorCode.UNKNOWN_PRODUCER && expected == AppendOutcome.Refusal.FORGOTTEN) {
            return new Refused(
                    reason,
                    "the partition has forgotten the producer, which continues at sequence " + actual
                            + ": it was idle for an hour while thousands of others wrote; begin with a new producer id",
                    Map.of("expected_sequence", "0", "actual_sequence", Integer.toString(actual), "forgotten", "true"));
        }
        if (reason == ErrorCode.TRANSACTION_ABORTABLE) {
            return new Refused(
                    reason, "the batch's transaction has ended in this partition; abort it, and begin another one");
        }
        if (reason == ErrorCode.INVALID_TRANSACTION_STATE) {
            return new Refused(
                    reason,
                    "the producer has an open transaction in this partition, and the batch is not part of it;"
                            + " end that one first, or find it with 'flotilla transaction list'");
        }
        String what = reason == ErrorCode.PRODUCER_FENCED ? "epoch" : "sequence";
        return new Refused(
                reason,
                "the producer's " + what + " is " + actual + ", expected " + expected,
                Map.of("expected_" + what, Integer.toString(expected), "actual_" + what, Integer.toString(actual)));
    }
}

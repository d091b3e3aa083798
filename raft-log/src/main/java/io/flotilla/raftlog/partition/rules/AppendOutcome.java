package io.flotilla.raftlog.partition.rules;

import io.flotilla.protocol.error.ErrorCode;

/** The outcome of appending one batch. */
public sealed interface AppendOutcome {
    <R> R match(Cases<R> cases);

    /** One method for each outcome. */
    interface Cases<R> {
        R accepted(Accepted accepted);

        R duplicate(Duplicate duplicate);

        R refused(Refusal refusal);

        R mismatch(Mismatch mismatch);
    }

    /** The batch is appended at these offsets. */
    record Accepted(long baseOffset, long lastOffset) implements AppendOutcome {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.accepted(this);
        }
    }

    /** The batch was appended before, at this location. */
    record Duplicate(BatchMetadata original) implements AppendOutcome {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.duplicate(this);
        }
    }

    /** The batch is rejected, because the log does not end where it expects. */
    record Mismatch(long expectedEndOffset, long endOffset) implements AppendOutcome {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.mismatch(this);
        }
    }

    /**
     * The batch is rejected.
     *
     * @param code OUT_OF_ORDER_SEQUENCE, UNKNOWN_PRODUCER, PRODUCER_FENCED, OVERLOADED if the producer table is full,
     *     TRANSACTION_ABORTABLE if its transaction has ended, or INVALID_TRANSACTION_STATE if its producer has another one open
     * @param expected the sequence number that would have been accepted; for PRODUCER_FENCED the producer's latest
     *     epoch; for OVERLOADED the capacity of the table; for UNKNOWN_PRODUCER 0 or {@link #FORGOTTEN}
     * @param actual the sequence number or epoch of the batch; for OVERLOADED the number of producers in the table
     */
    record Refusal(ErrorCode code, int expected, int actual) implements AppendOutcome {
        /** The producer may have expired: the partition has so many producers that it has evicted some. */
        public static final int FORGOTTEN = -1;

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.refused(this);
        }
    }
}

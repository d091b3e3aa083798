package io.flotilla.chaos.check.recreation;

import io.flotilla.chaos.history.Event.SendCompleted;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.Records;

/** One send to the recreated topic. Its outcome is unknown until it completes. */
final class Send {
    /** Identifies a value. */
    record Value(int producer, long sequence) {
        static Value at(Records records, int i) {
            return new Value(records.producer(i), records.sequence(i));
        }

        @Override
        public String toString() {
            return producer == Records.FOREIGN ? "a corrupt or foreign value" : "value " + producer + "/" + sequence;
        }
    }

    final Value value;
    final boolean idempotent;
    final long invokedNanos;
    Outcome outcome = Outcome.INFO;
    long completedNanos = Long.MAX_VALUE;
    long offset = -1;

    Send(Value value, boolean idempotent, long invokedNanos) {
        this.value = value;
        this.idempotent = idempotent;
        this.invokedNanos = invokedNanos;
    }

    void complete(SendCompleted sent) {
        outcome = sent.outcome();
        completedNanos = sent.nanos();
        offset = sent.offset();
    }
}

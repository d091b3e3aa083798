package io.flotilla.chaos.check.conditional;

import io.flotilla.chaos.check.log.ValueId;
import io.flotilla.chaos.history.Event.ConditionalInvoked;

/**
 * One conditional append.
 *
 * @param knownEndOffset the highest end offset that any writer had received when it began
 */
record Append(ConditionalInvoked invoked, long knownEndOffset) {
    long expectedEndOffset() {
        return invoked.expectedEndOffset();
    }

    /** Returns where the partition ends if the append succeeds. */
    long newEndOffset() {
        return invoked.expectedEndOffset() + invoked.records();
    }

    /** Returns the identity of its first value. Those of the others are consecutive. */
    long firstValue() {
        return ValueId.of(invoked.producer(), invoked.sequence());
    }

    @Override
    public String toString() {
        return "the append of " + ValueId.text(firstValue()) + " that expected offset " + expectedEndOffset();
    }
}

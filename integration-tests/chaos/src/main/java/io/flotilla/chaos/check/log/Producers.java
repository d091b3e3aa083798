package io.flotilla.chaos.check.log;

import io.flotilla.chaos.history.Event.ProducerOpened;
import java.util.Arrays;
import java.util.BitSet;

/** Tracks which producers are idempotent, and the last sequence number of each. */
public final class Producers {
    private final BitSet idempotent = new BitSet();
    private long[] lastSequences = new long[0];

    public void accept(ProducerOpened opened) {
        idempotent.set(opened.producer(), opened.idempotent());
    }

    public boolean isIdempotent(int producer) {
        return idempotent.get(producer);
    }

    /** Whether this is the first send of the value; the sequences of a producer's values grow. */
    boolean isNew(int producer, long sequence) {
        if (producer >= lastSequences.length) {
            int old = lastSequences.length;
            lastSequences = Arrays.copyOf(lastSequences, Math.max(producer + 1, 2 * old));
            Arrays.fill(lastSequences, old, lastSequences.length, -1);
        }
        if (sequence <= lastSequences[producer]) {
            return false;
        }
        lastSequences[producer] = sequence;
        return true;
    }
}

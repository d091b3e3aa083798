package io.flotilla.raftlog.raft.ratis.rpc;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates increasing correlation ids for this server's requests, across all groups. The sequence starts at a random
 * value, so that a response to a request from before a restart is not mistaken for a current one.
 */
public final class CallIds {
    /** Keeps the sequence from ever overflowing. */
    private static final int SPARE_BITS = 2;

    private final AtomicLong next = new AtomicLong(ThreadLocalRandom.current().nextLong() >>> SPARE_BITS);

    public long next() {
        return next.getAndIncrement();
    }

    /**
     * Returns the next id without consuming it. Responses with this id or a higher one belong to requests sent after
     * this call.
     */
    public long peek() {
        return next.get();
    }
}

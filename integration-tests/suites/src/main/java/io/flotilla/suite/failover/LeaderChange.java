package io.flotilla.suite.failover;

import java.util.Optional;

/**
 * Detects a leader change from one partition's acknowledgements. It records when the first acknowledgement of a newer
 * leader arrived, and the longest gap until then. The first gap starts at the last acknowledgement before watching
 * began, as a writer would see it.
 *
 * <p>Threading: not thread-safe. Times come from {@link System#nanoTime}.
 */
final class LeaderChange {
    private final int epochBefore;
    private long lastNanos;
    private long longestGapNanos;
    private boolean changed;

    /**
     * @param epoch the highest leader epoch seen so far
     * @param lastAckedNanos when the last acknowledgement arrived
     */
    LeaderChange(int epoch, long lastAckedNanos) {
        epochBefore = epoch;
        lastNanos = lastAckedNanos;
    }

    /**
     * The first acknowledgement of a newer leader.
     *
     * @param ackedNanos when it arrived
     * @param longestGapNanos the longest time between two acknowledgements, up to this one
     */
    record Seen(long ackedNanos, long longestGapNanos) {}

    void acknowledged(int epoch, long nowNanos) {
        if (changed) {
            return;
        }
        longestGapNanos = Math.max(longestGapNanos, nowNanos - lastNanos);
        lastNanos = nowNanos;
        // The old leader may have sent a response before the fault; that says nothing about the new one.
        changed = epoch > epochBefore;
    }

    /** Returns empty until a newer leader has acknowledged a record. */
    Optional<Seen> seen() {
        return changed ? Optional.of(new Seen(lastNanos, longestGapNanos)) : Optional.empty();
    }
}

package io.flotilla.raftlog.partition.rules;

import java.time.Duration;

/**
 * Decides how long a partition's next entry waits for more batches. A producer with a backlog sends a new batch for each
 * one that is acknowledged. Without a delay its window splits into two entries that alternate; with it, the whole window
 * shares one.
 *
 * <p>The delay is at most the time that the previous entry took. A small batch ends it, because its producer has no
 * backlog. Delays that expire are repeated less and less often.
 *
 * <p>Pure: time is passed in. Guarded by the owner's lock.
 */
public final class CommitDelay {
    public static final Duration DELAY_MAX = Duration.ofMillis(20);

    /** Half of the default {@code batch.size}. */
    public static final int FULL_BATCH_BYTES_MIN = 8 << 10;

    /** An entry of this size already costs more for its bytes than for being an entry. */
    public static final int ENOUGH_BYTES = 128 << 10;

    public static final int SKIPS_MAX = 32;

    private int expectedBatches;
    private long deadlineNanos;
    private int skipsAfterExpiry;
    private int skipsLeft;

    /**
     * Reports a committed entry.
     *
     * @param waiting the batches that are queued behind it
     */
    public void onCommit(int batches, int bytes, int waiting, long tookNanos, long nowNanos) {
        expectedBatches = 0;
        if (skipsLeft > 0) {
            skipsLeft--;
        } else if (bytes >= (long) batches * FULL_BATCH_BYTES_MIN) {
            expectedBatches = waiting + batches;
            deadlineNanos = nowNanos + Math.min(tookNanos, DELAY_MAX.toNanos());
        }
    }

    public void onBatch(int bytes) {
        if (bytes < FULL_BATCH_BYTES_MIN) {
            expectedBatches = 0;
        }
    }

    /** Returns how much longer the waiting batches, one or more, are delayed. A result of 0 ends the delay. */
    public long remainingNanos(int waiting, long waitingBytes, long nowNanos) {
        if (expectedBatches == 0) {
            return 0;
        }
        if (waiting >= expectedBatches || waitingBytes >= ENOUGH_BYTES) {
            skipsAfterExpiry = 0;
        } else if (deadlineNanos - nowNanos > 0) {
            return deadlineNanos - nowNanos;
        } else {
            skipsLeft = skipsAfterExpiry;
            skipsAfterExpiry = Math.min(SKIPS_MAX, 2 * skipsAfterExpiry + 1);
        }
        expectedBatches = 0;
        return 0;
    }
}

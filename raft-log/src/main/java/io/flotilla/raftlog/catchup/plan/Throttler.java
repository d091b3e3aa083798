package io.flotilla.raftlog.catchup.plan;

/** A rate limiter that tells the caller how long to wait before it transfers bytes. The caller supplies the time. */
public final class Throttler {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final long bytesPerSecond;
    private long freeAtNanos;

    /**
     * @param bytesPerSecond 1 or more
     */
    public Throttler(long bytesPerSecond, long nowNanos) {
        if (bytesPerSecond < 1) {
            throw new IllegalArgumentException("bytesPerSecond " + bytesPerSecond + " is below 1");
        }
        this.bytesPerSecond = bytesPerSecond;
        this.freeAtNanos = nowNanos;
    }

    /**
     * Reserves the next slot. Idle time does not accumulate as credit.
     *
     * @param bytes 0 to 1 GiB
     * @return nanoseconds to wait before the transfer
     */
    public long reserve(int bytes, long nowNanos) {
        long start = Math.max(0, freeAtNanos - nowNanos);
        freeAtNanos = nowNanos + start + bytes * NANOS_PER_SECOND / bytesPerSecond;
        return start;
    }
}

package io.flotilla.broker.kafka;

import io.flotilla.broker.access.ClientQuotaManager;
import io.flotilla.broker.access.Requester;
import io.flotilla.metadata.access.QuotaKey;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Tracks until when a connection starts no request because its client has exceeded a quota. The client is told the throttle time
 * as well, and one that ignores it is throttled anyway (KIP-219).
 *
 * <p>Threading: charged by one thread at a time, and read by any.
 */
public final class ConnectionThrottle {
    /** Never throttles. */
    public static final ConnectionThrottle UNLIMITED = new ConnectionThrottle(null);

    /** One fetch returns at most what its quota allows in this time, which is the length of Kafka's quota window. */
    private static final long FETCH_SECONDS_MAX = 10;

    private final @Nullable ClientQuotaManager clientQuotaManager;
    private volatile long resumesAtNanos;
    private volatile boolean throttled;

    private ConnectionThrottle(@Nullable ClientQuotaManager clientQuotaManager) {
        this.clientQuotaManager = clientQuotaManager;
    }

    public static ConnectionThrottle under(ClientQuotaManager clientQuotaManager) {
        return new ConnectionThrottle(clientQuotaManager);
    }

    Duration charge(Requester requester, QuotaKey quota, long bytes) {
        if (clientQuotaManager == null) {
            return Duration.ZERO;
        }
        Duration pause = clientQuotaManager.charge(requester, quota, bytes);
        if (!pause.isZero()) {
            resumesAtNanos = System.nanoTime() + pause.toNanos();
        }
        throttled = !pause.isZero();
        return pause;
    }

    /** Returns the most bytes that the client's quota allows in one fetch, except that its first batch may be larger. */
    public int fetchBytesMax(Requester requester) {
        long rate = clientQuotaManager == null
                ? Integer.MAX_VALUE
                : clientQuotaManager
                        .rateOf(requester, QuotaKey.CONSUMER_BYTE_RATE)
                        .orElse(Integer.MAX_VALUE);
        return (int) Math.min(Integer.MAX_VALUE, Math.min(rate, Integer.MAX_VALUE) * FETCH_SECONDS_MAX);
    }

    /** Returns whether the last charge exceeded a quota. */
    public boolean isThrottled() {
        return throttled;
    }

    /** Returns the remaining throttle time, which is usually 0. */
    public long pauseNanos() {
        return throttled ? Math.max(0, resumesAtNanos - System.nanoTime()) : 0;
    }
}

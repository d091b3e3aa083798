package io.flotilla.broker.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import io.flotilla.metadata.access.Principal;
import io.flotilla.metadata.access.QuotaKey;
import io.flotilla.metadata.access.QuotaSubject;
import io.flotilla.metadata.access.Quotas;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Enforces byte rate quotas with token buckets. A bucket fills at its rate and holds up to one second's worth. A client that
 * takes more than it holds is throttled until the debt is paid.
 */
public final class ClientQuotaManager {
    /** Clients take a longer silence for a dead broker. The remaining debt is carried over. */
    static final Duration PAUSE_MAX = Duration.ofSeconds(30);

    /** Clients choose their own ids, so beyond this many buckets a user's new ids share one bucket for each rate. */
    private static final int BUCKETS_MAX = 100_000;

    private static final double NANOS_PER_SECOND = 1e9;

    private sealed interface BucketKey {}

    private record Own(QuotaKey key, QuotaSubject subject) implements BucketKey {}

    private record Shared(QuotaKey key, String user, long rate) implements BucketKey {}

    private final Supplier<Quotas> quotas;
    private final LongSupplier nanos;
    private final int bucketsMax;
    private final Map<BucketKey, TokenBucket> buckets = new ConcurrentHashMap<>();
    private final AtomicLong producersPaused = new AtomicLong();
    private final AtomicLong consumersPaused = new AtomicLong();

    ClientQuotaManager(Supplier<Quotas> quotas, LongSupplier nanos) {
        this(quotas, nanos, BUCKETS_MAX);
    }

    ClientQuotaManager(Supplier<Quotas> quotas, LongSupplier nanos, int bucketsMax) {
        this.bucketsMax = bucketsMax;
        this.quotas = quotas;
        this.nanos = nanos;
    }

    /**
     * Records bytes that were sent or received, and returns the throttle time.
     *
     * @param bytes 0 only queries the throttle time
     */
    public Duration charge(Requester who, QuotaKey key, long bytes) {
        Optional<Quotas.Limit> limit = limitOf(who, key);
        if (limit.isEmpty()) {
            return Duration.ZERO;
        }
        long rate = limit.get().value();
        Own own = new Own(key, limit.get().sharedBy());
        boolean tracked = own.subject().clientId().isEmpty() || buckets.size() < bucketsMax || buckets.containsKey(own);
        BucketKey bucketKey = tracked ? own : new Shared(key, who.principal().name(), rate);
        Duration pause = buckets.computeIfAbsent(bucketKey, first -> new TokenBucket(rate, nanos.getAsLong()))
                .take(bytes, rate, nanos.getAsLong());
        if (bytes > 0 && !pause.isZero()) {
            (key == QuotaKey.PRODUCER_BYTE_RATE ? producersPaused : consumersPaused).incrementAndGet();
        }
        return pause;
    }

    /** Returns the bytes per second that {@link #charge} applies; empty without a quota. */
    public OptionalLong rateOf(Requester who, QuotaKey key) {
        return limitOf(who, key).map(limit -> OptionalLong.of(limit.value())).orElse(OptionalLong.empty());
    }

    private Optional<Quotas.Limit> limitOf(Requester who, QuotaKey key) {
        Quotas now = quotas.get();
        return now.isEmpty() || who.principal().kind() == Principal.Kind.BROKER
                ? Optional.empty()
                : now.limitOf(key, who.principal().name(), who.clientId());
    }

    /** Removes full buckets, which are equivalent to new ones. */
    void removeFullBuckets() {
        long now = nanos.getAsLong();
        buckets.values().removeIf(tokenBucket -> tokenBucket.isFull(now));
    }

    void collect(Samples samples) {
        for (QuotaKey key : List.of(QuotaKey.PRODUCER_BYTE_RATE, QuotaKey.CONSUMER_BYTE_RATE)) {
            AtomicLong count = key == QuotaKey.PRODUCER_BYTE_RATE ? producersPaused : consumersPaused;
            samples.add(Metric.QUOTA_PAUSES, count.get(), key.text());
        }
    }

    private static final class TokenBucket {
        @GuardedBy("this")
        private double bytes;

        @GuardedBy("this")
        private long bytesPerSecond;

        @GuardedBy("this")
        private long filledAtNanos;

        TokenBucket(long bytesPerSecond, long nowNanos) {
            this.bytes = (double) bytesPerSecond;
            this.bytesPerSecond = bytesPerSecond;
            this.filledAtNanos = nowNanos;
        }

        synchronized Duration take(long taken, long rate, long nowNanos) {
            bytesPerSecond = rate;
            fill(nowNanos);
            bytes -= (double) taken;
            double debtNanos = Math.max(0, -bytes) / (double) rate * NANOS_PER_SECOND;
            return Duration.ofNanos((long) Math.min(debtNanos, (double) PAUSE_MAX.toNanos()));
        }

        synchronized boolean isFull(long nowNanos) {
            fill(nowNanos);
            return bytes >= (double) bytesPerSecond;
        }

        @GuardedBy("this")
        private void fill(long nowNanos) {
            long passed = Math.max(0, nowNanos - filledAtNanos);
            bytes = Math.min(
                    (double) bytesPerSecond, bytes + (double) passed / NANOS_PER_SECOND * (double) bytesPerSecond);
            filledAtNanos += passed;
        }
    }
}

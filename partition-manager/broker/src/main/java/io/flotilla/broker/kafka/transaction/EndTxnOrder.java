package io.flotilla.broker.kafka.transaction;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.compaction.KeyFingerprint;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps a delayed EndTxn of the first protocol from ending its producer's next transaction (KAFKA-17754). A client repeats a
 * request only on a new connection, so an EndTxn may be such a leftover if its connection is older than the one that last added
 * to a transaction of the id. Its connection is then closed.
 *
 * <p>Threading: thread-safe. Requests reach the coordinator under the lock, so that no other comes between the check and them.
 */
final class EndTxnOrder {
    /** More ids than can have a transaction open. */
    static final int TRACKED_MAX = 16_384;

    private final IntSupplier term;
    private final LongSupplier nanoTime;

    /** When the newest connection that has added to a transaction was accepted, by the hash of the id, least recently used first. */
    @GuardedBy("this")
    private final Map<KeyFingerprint, Long> newest = new LinkedHashMap<>();

    /** The same for the ids that were forgotten, or last used under another coordinator. */
    @GuardedBy("this")
    private long othersNanos;

    @GuardedBy("this")
    private int knownTerm = -1;

    /** @param term returns the coordinator's epoch */
    EndTxnOrder(IntSupplier term, LongSupplier nanoTime) {
        this.term = term;
        this.nanoTime = nanoTime;
    }

    /** Runs a request that adds to a transaction, from a connection that was accepted at this time. */
    synchronized <T> T add(String id, long connectedNanos, Supplier<T> request) {
        followTerm();
        KeyFingerprint key = keyOf(id);
        Long known = newest.remove(key);
        newest.put(key, known == null ? connectedNanos : later(known, connectedNanos));
        if (newest.size() > TRACKED_MAX) {
            Iterator<Long> oldestFirst = newest.values().iterator();
            othersNanos = later(othersNanos, oldestFirst.next());
            oldestFirst.remove();
        }
        return request.get();
    }

    /** Returns whether a newer connection may have added to a transaction of the id without this coordinator knowing it. */
    synchronized boolean isUnknown(String id, long connectedNanos) {
        followTerm();
        return !newest.containsKey(keyOf(id)) && connectedNanos - othersNanos < 0;
    }

    /** Runs an EndTxn, unless a newer connection is known to have added to a transaction of the id. */
    synchronized <T> Optional<T> end(String id, long connectedNanos, Supplier<T> request) {
        followTerm();
        return connectedNanos - newest.getOrDefault(keyOf(id), connectedNanos) < 0
                ? Optional.empty()
                : Optional.of(request.get());
    }

    @GuardedBy("this")
    private void followTerm() {
        int current = term.getAsInt();
        if (current != knownTerm) {
            knownTerm = current;
            othersNanos = nanoTime.getAsLong();
            newest.clear();
        }
    }

    private static KeyFingerprint keyOf(String id) {
        return KeyFingerprint.of(id.getBytes(StandardCharsets.UTF_8));
    }

    private static long later(long nanos, long otherNanos) {
        return nanos - otherNanos < 0 ? otherNanos : nanos;
    }
}

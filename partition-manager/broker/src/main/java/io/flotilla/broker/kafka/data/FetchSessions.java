package io.flotilla.broker.kafka.data;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.metadata.access.Principal;
import io.flotilla.thirdparty.kafka.common.errors.ApiException;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The broker's fetch sessions (KIP-227). A consumer for which there is no room gets none, and names all its partitions
 * in each request.
 *
 * <p>Threading: thread-safe.
 */
public final class FetchSessions {
    static final int INITIAL_EPOCH = 0;
    static final int FINAL_EPOCH = -1;

    /** The creation of a session ends those that were not used for this long. Kafka's value. */
    static final Duration IDLE_MAX = Duration.ofMinutes(2);

    /** A partition in a session takes at most 512 bytes, and all of them a sixteenth of the heap. */
    private static final int HEAP_BYTES_PER_PARTITION = 16 * 512;

    private static final int TOPIC_NAME_LENGTH_MAX = 249;

    private final int sessionsMax;
    private final long partitionsMax;

    /** The least recently used first. */
    @GuardedBy("this")
    private final Map<Integer, Slot> slots = new LinkedHashMap<>();

    @GuardedBy("this")
    private long partitions;

    /** @param topicIds whether its requests name topics by id */
    record Owner(Principal principal, boolean topicIds) {}

    private record Slot(FetchSession session, Owner owner, int nextEpoch, int partitions, long usedNanos) {}

    public FetchSessions(int sessionsMax) {
        this(sessionsMax, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_PARTITION);
    }

    FetchSessions(int sessionsMax, long partitionsMax) {
        this.sessionsMax = sessionsMax;
        this.partitionsMax = partitionsMax;
    }

    /** Returns whether a request names all its partitions. */
    static boolean isFull(FetchRequestData request) {
        return request.sessionEpoch() == INITIAL_EPOCH || request.sessionEpoch() == FINAL_EPOCH;
    }

    /**
     * Returns the session of a request, with the request's changes. If it has no id, the caller ends it.
     *
     * @throws ApiException if the consumer must start over with a full request
     */
    FetchSession open(FetchRequestData request, Owner owner, long nowNanos) {
        FetchSession session = isFull(request) ? create(request, owner, nowNanos) : resume(request, owner, nowNanos);
        return session != null ? session : withoutId(request);
    }

    private static FetchSession withoutId(FetchRequestData request) {
        FetchSession session = new FetchSession(FetchSession.NO_ID);
        if (isFull(request)) {
            session.update(request);
        }
        return session;
    }

    private synchronized @Nullable FetchSession create(FetchRequestData request, Owner owner, long nowNanos) {
        Slot former = slots.get(request.sessionId());
        if (former != null && former.owner.principal.equals(owner.principal)) {
            end(former.session);
        }
        if (request.sessionEpoch() == FINAL_EPOCH) {
            return null;
        }
        slots.values().stream()
                .takeWhile(slot -> nowNanos - slot.usedNanos >= IDLE_MAX.toNanos())
                .toList()
                .forEach(slot -> end(slot.session));
        if (slots.size() >= sessionsMax || !fits(request, 0)) {
            return null;
        }
        int id = ThreadLocalRandom.current()
                .ints(1, Integer.MAX_VALUE)
                .filter(candidate -> !isUsed(candidate))
                .findFirst()
                .orElseThrow();
        FetchSession session = new FetchSession(id);
        session.update(request);
        store(session, owner, INITIAL_EPOCH, nowNanos);
        return session;
    }

    private synchronized boolean isUsed(int id) {
        return slots.containsKey(id);
    }

    private synchronized @Nullable FetchSession resume(FetchRequestData request, Owner owner, long nowNanos) {
        Slot slot = slots.get(request.sessionId());
        if (slot == null || !slot.owner.principal.equals(owner.principal)) {
            throw Errors.FETCH_SESSION_ID_NOT_FOUND.exception();
        }
        if (slot.nextEpoch != request.sessionEpoch()) {
            throw Errors.INVALID_FETCH_SESSION_EPOCH.exception();
        }
        if (slot.owner.topicIds != owner.topicIds) {
            throw Errors.FETCH_SESSION_TOPIC_ID_ERROR.exception();
        }
        FetchSession session = slot.session;
        boolean namesFit = fits(request, slot.partitions);
        if (namesFit) {
            session.update(request);
            session.forget(request.forgottenTopicsData());
            store(session, owner, request.sessionEpoch(), nowNanos);
        }
        if (!namesFit || partitions > partitionsMax) {
            end(session);
            throw Errors.FETCH_SESSION_ID_NOT_FOUND.exception();
        }
        if (session.size() == 0) {
            end(session);
            return null;
        }
        return session;
    }

    /** @param own partitions of the request's session, which it may name again */
    @GuardedBy("this")
    private boolean fits(FetchRequestData request, int own) {
        long named = request.topics().stream()
                .mapToLong(topic -> topic.partitions().size())
                .sum();
        return partitions - own + named <= partitionsMax
                && request.topics().stream().allMatch(topic -> topic.topic().length() <= TOPIC_NAME_LENGTH_MAX);
    }

    @GuardedBy("this")
    private void store(FetchSession session, Owner owner, int epoch, long nowNanos) {
        remove(session);
        Slot slot = new Slot(session, owner, epoch == Integer.MAX_VALUE ? 1 : epoch + 1, session.size(), nowNanos);
        slots.put(session.id(), slot);
        partitions += slot.partitions;
    }

    private synchronized void remove(FetchSession session) {
        Slot removed = slots.remove(session.id());
        if (removed != null) {
            partitions -= removed.partitions;
        }
    }

    /** Ends a session. May be called twice. */
    void end(FetchSession session) {
        remove(session);
        session.close();
    }
}

package io.flotilla.broker.kafka.net;

import io.flotilla.broker.kafka.codec.RequestKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Orders one connection's requests as Kafka clients expect: requests start, and responses are sent, in arrival order.
 *
 * <p>A request starts only after the previous response was sent, so that it sees that request's effects. The exceptions are
 * consecutive appends and consecutive commits, which are pipelined. Otherwise a program that commits after each record would wait
 * for the disks every time, and delay its heartbeats.
 *
 * <p>Threading: for one thread at a time.
 *
 * @param <F> a request's bytes
 * @param <A> a response's bytes
 */
final class RequestQueue<F, A> {
    /** One request's position in the queue. */
    static final class Slot<F, A> {
        private final F frame;
        private final RequestKind kind;
        private @Nullable A response;
        private boolean leaving;

        private Slot(F frame, RequestKind kind) {
            this.frame = frame;
            this.kind = kind;
        }

        F frame() {
            return frame;
        }

        boolean appends() {
            return kind == RequestKind.APPEND;
        }
    }

    /** A response that can be sent now. */
    record Ready<F, A>(Slot<F, A> slot, A response) {}

    private final Deque<Slot<F, A>> waiting = new ArrayDeque<>();
    private final Deque<Slot<F, A>> begun = new ArrayDeque<>();

    void arrived(F frame, RequestKind kind) {
        waiting.add(new Slot<>(frame, kind));
    }

    /** Returns the next request, if it can start now. */
    Optional<Slot<F, A>> next() {
        Slot<F, A> first = waiting.peek();
        if (first == null || !(begun.isEmpty() || first.kind.canPipelineAfter(begun.getLast().kind))) {
            return Optional.empty();
        }
        begun.add(waiting.remove());
        return Optional.of(first);
    }

    /** Records a response. The caller must send the returned responses, in order. */
    List<Ready<F, A>> completed(Slot<F, A> slot, A response) {
        slot.response = response;
        List<Ready<F, A>> ready = new ArrayList<>();
        for (Slot<F, A> each : begun) {
            if (each.leaving) {
                continue;
            }
            A known = each.response;
            if (known == null) {
                break;
            }
            each.leaving = true;
            ready.add(new Ready<>(each, known));
        }
        return ready;
    }

    /** Records that the response was sent. */
    void sent(Slot<F, A> slot) {
        begun.remove(slot);
    }

    /** Returns whether a request is waiting to start. */
    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** Returns the number of requests whose responses have not been sent. */
    int size() {
        return waiting.size() + begun.size();
    }

    /**
     * Drops the requests that have not started.
     *
     * @param appends whether to drop appends too
     */
    List<F> abandon(boolean appends) {
        List<Slot<F, A>> abandoned =
                waiting.stream().filter(slot -> appends || !slot.appends()).toList();
        waiting.removeAll(abandoned);
        return abandoned.stream().map(Slot::frame).toList();
    }
}

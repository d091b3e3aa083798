package io.flotilla.client.producer;

import io.flotilla.protocol.error.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The incomplete batches of one partition that have a sequence number, and the idempotent producer's rules for sending,
 * retrying and failing them, so that the partition stores each batch once and in order.
 *
 * <ul>
 *   <li>A batch keeps its sequence number across attempts. The partition accepts it only directly after its
 *       predecessor, and acknowledges a batch that it already has as a duplicate.
 *   <li>After a retriable rejection, nothing is sent until every batch on the stream has a response; the later ones are
 *       rejected as out of order. All remaining batches are then resent in order. A lost stream counts as a response to
 *       all of them.
 *   <li>A permanently failed batch leaves a gap in the sequence, so the producer id is abandoned. The window accepts no
 *       new batches, and once it is empty it needs a new id, whose sequence starts at 0. Batches after the gap that are
 *       certainly not appended are requeued to be renumbered. Batches with an unknown outcome are retried to the end
 *       under the old id, because renumbering could store them twice.
 * </ul>
 *
 * <p>Pure: no clock, thread or network. Confined to its owner's thread.
 */
final class InFlightWindow<B> {
    private final int batchesMax;
    private final ArrayDeque<Entry<B>> entries = new ArrayDeque<>();
    private final Map<Long, Entry<B>> outstanding = new HashMap<>();
    private @Nullable ProducerIdAndEpoch producerId;
    private int nextSequence;
    private long nextNumber;
    private long nextCorrelationId = 1;
    private boolean rewinding;
    private boolean abandoning;

    /** A batch with its sequence. */
    static final class Entry<B> {
        private final B batch;
        private final int baseSequence;
        private final long number;
        private long correlationId = NOT_SENT;
        private boolean outcomeUnknown;

        private static final long NOT_SENT = -1;

        Entry(B batch, int baseSequence, long number) {
            this.batch = batch;
            this.baseSequence = baseSequence;
            this.number = number;
        }

        B batch() {
            return batch;
        }

        /** From 0 to 2^31 - 1, wrapping around to 0. */
        int baseSequence() {
            return baseSequence;
        }

        private boolean isOutstanding() {
            return correlationId != NOT_SENT;
        }
    }

    /** A failed batch. If {@code outcomeUnknown}, the partition may have stored it anyway. */
    record Failed<B>(B batch, boolean outcomeUnknown) {}

    /**
     * What the owner must do after a rejection or an expiry.
     *
     * @param failed the batches whose futures must fail
     * @param requeued the batches that are certainly not appended; they must be added again under the next producer id,
     *     in this order and before all others
     */
    record Resolution<B>(List<Failed<B>> failed, List<B> requeued) {
        static <B> Resolution<B> keepTrying() {
            return new Resolution<>(List.of(), List.of());
        }
    }

    /**
     * @param batchesMax 1 to 5: a partition remembers the last five batches of each producer
     */
    InFlightWindow(int batchesMax) {
        this.batchesMax = batchesMax;
    }

    boolean needsProducerId() {
        return producerId == null;
    }

    /** Starts numbering batches from 0 under this producer id. */
    void begin(ProducerIdAndEpoch fresh) {
        if (producerId != null || !entries.isEmpty()) {
            throw new IllegalStateException("the window still has an identity");
        }
        producerId = fresh;
        nextSequence = 0;
    }

    /** Abandons the producer id, if no incomplete batch uses it. */
    void retire() {
        if (entries.isEmpty()) {
            abandoning = true;
            dropProducerIdIfDone();
        }
    }

    /** Returns the producer id for the next batch. */
    ProducerIdAndEpoch identity() {
        if (producerId == null) {
            throw new IllegalStateException("the window has no identity");
        }
        return producerId;
    }

    int nextSequence() {
        return nextSequence;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    boolean hasCapacity() {
        // Counted from the oldest batch, including later ones that were acknowledged, because the partition must still
        // remember it.
        return producerId != null
                && !abandoning
                && (entries.isEmpty() || nextNumber - entries.getFirst().number < batchesMax);
    }

    /** Adds a batch that was built with the next sequence number. */
    void add(B batch, int recordCount) {
        if (!hasCapacity()) {
            throw new IllegalStateException("the window is full");
        }
        entries.add(new Entry<>(batch, nextSequence, nextNumber++));
        nextSequence = (nextSequence + recordCount) & Integer.MAX_VALUE;
    }

    /** Returns the first batch to send now; empty while responses must be awaited first. */
    Optional<Entry<B>> nextToSend() {
        if (rewinding) {
            if (!outstanding.isEmpty()) {
                return Optional.empty();
            }
            rewinding = false;
        }
        for (Entry<B> entry : entries) {
            if (!entry.isOutstanding()) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Records that a batch is being sent, and returns its correlation id. */
    long sent(Entry<B> entry) {
        entry.correlationId = nextCorrelationId++;
        outstanding.put(entry.correlationId, entry);
        return entry.correlationId;
    }

    /** Removes and returns an acknowledged batch; empty if it had already failed. */
    Optional<B> acknowledged(long correlationId) {
        Entry<B> entry = outstanding.remove(correlationId);
        if (entry == null) {
            return Optional.empty();
        }
        entry.correlationId = Entry.NOT_SENT;
        if (!entries.remove(entry)) {
            return Optional.empty();
        }
        dropProducerIdIfDone();
        return Optional.of(entry.batch);
    }

    /** Handles a rejection. For some error codes, the batch may have been appended anyway. */
    Resolution<B> rejected(long correlationId, ErrorCode code) {
        Entry<B> entry = outstanding.remove(correlationId);
        if (entry == null) {
            return Resolution.keepTrying();
        }
        entry.correlationId = Entry.NOT_SENT;
        if (!entries.contains(entry)) {
            return Resolution.keepTrying();
        }
        boolean lostTrack = code == ErrorCode.OUT_OF_ORDER_SEQUENCE || code == ErrorCode.UNKNOWN_PRODUCER;
        boolean elsewhere = code == ErrorCode.UNKNOWN_TOPIC; // the topic may exist by now, or soon
        if (code.retriable() || elsewhere || (lostTrack && entries.peekFirst() != entry)) {
            rewinding = true;
            entry.outcomeUnknown |= !lostTrack && isOutcomeUnknown(code);
            return Resolution.keepTrying();
        }
        if (lostTrack && !entry.outcomeUnknown) {
            return requeueFrom(entry);
        }
        return fail(entry);
    }

    /** Marks all batches in flight for resending, because their responses will never arrive. */
    void streamLost() {
        for (Entry<B> entry : outstanding.values()) {
            entry.correlationId = Entry.NOT_SENT;
            entry.outcomeUnknown = true;
        }
        outstanding.clear();
        rewinding = false;
    }

    /** Fails the expired batches. */
    Resolution<B> expire(Predicate<B> isOver) {
        List<Failed<B>> failed = new ArrayList<>();
        List<B> requeued = new ArrayList<>();
        for (Entry<B> entry : List.copyOf(entries)) {
            if (entries.contains(entry) && isOver.test(entry.batch)) {
                entry.outcomeUnknown |= entry.isOutstanding();
                Resolution<B> resolution = fail(entry);
                failed.addAll(resolution.failed());
                requeued.addAll(0, resolution.requeued());
            }
        }
        return new Resolution<>(failed, requeued);
    }

    /**
     * Removes all batches for renumbering, and abandons the producer id. The topic was recreated, and the new partition
     * has none of them, whatever happened in the old one.
     */
    List<B> reset() {
        List<B> all = entries.stream().map(Entry::batch).toList();
        entries.clear();
        abandoning = true;
        dropProducerIdIfDone();
        return all;
    }

    /** Returns the oldest batch, which is the first to expire. */
    Optional<B> oldest() {
        return Optional.ofNullable(entries.peekFirst()).map(Entry::batch);
    }

    private Resolution<B> fail(Entry<B> entry) {
        Failed<B> failed = new Failed<>(entry.batch, entry.outcomeUnknown);
        List<B> requeued = entry.outcomeUnknown ? List.of() : removeAfter(entry);
        entries.remove(entry);
        abandoning = true;
        dropProducerIdIfDone();
        return new Resolution<>(List.of(failed), requeued);
    }

    /** The partition lost this producer's state before it appended the entry. */
    private Resolution<B> requeueFrom(Entry<B> entry) {
        List<B> requeued = new ArrayList<>();
        requeued.add(entry.batch);
        requeued.addAll(removeAfter(entry));
        entries.remove(entry);
        abandoning = true;
        dropProducerIdIfDone();
        return new Resolution<>(List.of(), requeued);
    }

    /**
     * If a batch will certainly never be appended, later batches cannot be appended under this producer id either, even
     * if attempts are still in flight.
     */
    private List<B> removeAfter(Entry<B> entry) {
        List<B> removed = new ArrayList<>();
        Iterator<Entry<B>> fromLast = entries.descendingIterator();
        while (fromLast.hasNext()) {
            Entry<B> last = fromLast.next();
            if (last == entry) {
                break;
            }
            removed.add(last.batch);
            fromLast.remove();
        }
        Collections.reverse(removed);
        return removed;
    }

    private void dropProducerIdIfDone() {
        if (abandoning && entries.isEmpty()) {
            producerId = null;
            abandoning = false;
            rewinding = false;
            outstanding.clear(); // late responses are for batches that are already complete
        }
    }

    /**
     * A deposed leader returns NOT_LEADER for batches that it had proposed, and its successor may still commit them.
     * Only the codes below guarantee that nothing was appended.
     */
    private static boolean isOutcomeUnknown(ErrorCode code) {
        return code != ErrorCode.OVERLOADED && code != ErrorCode.LEADER_NOT_READY && code != ErrorCode.UNKNOWN_TOPIC;
    }
}

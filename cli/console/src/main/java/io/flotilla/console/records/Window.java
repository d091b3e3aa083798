package io.flotilla.console.records;

import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The offsets of one partition that one step of a search reads, and its hits. A window lies at one end of the unread range. It
 * shrinks toward that end whenever a hit does not fit into the response, so that a later request finds that hit again.
 *
 * <p>A record belongs to the window that has its first offset, which matters for a value that is split into parts.
 */
final class Window {
    private static final int STEP_FACTOR = 4;

    private final UnreadRange range;
    private final boolean backward;
    private final NavigableMap<Long, RecordRow> hits = new TreeMap<>();
    private long from;
    private long to;
    private int nextStep;

    Window(UnreadRange range, boolean backward) {
        long size = Math.min(range.step(), range.size());
        this.range = range;
        this.backward = backward;
        this.from = backward ? range.to() - size : range.from();
        this.to = from + size;
        this.nextStep = range.step();
    }

    long from() {
        return from;
    }

    long to() {
        return to;
    }

    boolean contains(long offset) {
        return from <= offset && offset < to;
    }

    void add(RecordRow hit) {
        hits.put(hit.startOffset(), hit);
    }

    /** Returns the hits in the order of the search. */
    Collection<RecordRow> hits() {
        return (backward ? hits.descendingMap() : hits).values();
    }

    /** Returns the last hit in the order of the search; there must be one. */
    RecordRow lastHit() {
        return (backward ? hits.firstEntry() : hits.lastEntry()).getValue();
    }

    void dropLastHit() {
        long offset = lastHit().startOffset();
        hits.remove(offset);
        if (backward) {
            from = offset + 1;
        } else {
            to = offset;
        }
    }

    /** Records that all its offsets were read, and in so little time that the next window may be larger. */
    void finishEarly() {
        if (to - from == range.step()) {
            nextStep = Math.min(range.step() * STEP_FACTOR, UnreadRange.STEP_MAX);
        }
    }

    /** Records that only the offsets before this one were read. That is of no use to a backward search. */
    void abandonAt(long position) {
        nextStep = Math.max(1, range.step() / STEP_FACTOR);
        if (backward) {
            from = to;
        } else {
            to = Math.max(from, Math.min(to, position));
        }
        hits.keySet().removeIf(offset -> !contains(offset));
    }

    UnreadRange remainder() {
        return new UnreadRange(range.partition(), backward ? range.from() : to, backward ? from : range.to(), nextStep);
    }
}

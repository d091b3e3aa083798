package io.flotilla.mirror.copy;

import java.util.ArrayList;
import java.util.List;

/**
 * When the source's end was seen where, as far as the target has not reached it. Times are {@link System#nanoTime} values.
 *
 * <p>Threading: confined to one thread.
 */
final class SourceEnds {
    /** Beyond this, the two closest ones are merged, which overstates the lag by about a sixteenth. */
    static final int SAMPLES_MAX = 32;

    private record Sample(long endOffset, long atNanos) {}

    /** By ascending offsets. */
    private final List<Sample> unreached = new ArrayList<>();

    private long copiedEnd = -1;
    private long latestEnd;

    /** Records that the source ended at an offset. */
    void seen(long endOffset, long atNanos) {
        if (endOffset > latestEnd && endOffset > copiedEnd) {
            unreached.add(new Sample(endOffset, atNanos));
            if (unreached.size() > SAMPLES_MAX) {
                mergeClosest();
            }
        }
        latestEnd = Math.max(latestEnd, endOffset);
    }

    /** The merged sample has the later offset and the earlier time, so that the lag is never understated. */
    private void mergeClosest() {
        int closest = 0;
        for (int i = 1; i + 2 < unreached.size(); i++) {
            closest = spanAt(i) < spanAt(closest) ? i : closest;
        }
        Sample later = unreached.remove(closest + 1);
        unreached.set(closest, new Sample(later.endOffset, unreached.get(closest).atNanos));
    }

    private long spanAt(int index) {
        return unreached.get(index + 2).atNanos - unreached.get(index).atNanos;
    }

    /** Records the target's end offset, which is lower than before only if the target has lost records. */
    void copied(long endOffset, long nowNanos) {
        copiedEnd = endOffset;
        unreached.removeIf(sample -> sample.endOffset <= endOffset);
        if (unreached.isEmpty() && endOffset < latestEnd) {
            unreached.add(new Sample(latestEnd, nowNanos));
        }
    }

    long latestEnd() {
        return latestEnd;
    }

    /** Returns for how long the oldest offset that is not copied has been known, or 0. */
    long lagNanos(long nowNanos) {
        return unreached.isEmpty() ? 0 : nowNanos - unreached.get(0).atNanos;
    }
}

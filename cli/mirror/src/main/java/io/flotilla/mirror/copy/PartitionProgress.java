package io.flotilla.mirror.copy;

import io.flotilla.client.MirrorAdmin;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What is known about one partition across the attempts to copy it: the offsets of both sides, the lag, and since when the copy is
 * known to lack no tombstone. Times are {@link System#nanoTime} values.
 *
 * <p>A compacted source removes a tombstone some time after it has removed the key's records. A copy that has such a record and
 * misses the tombstone would keep the key forever. That cannot happen within {@code delete.retention.ms} of a time at which the copy
 * was empty, had every record of the source, or passed a comparison.
 *
 * <p>Threading: confined to one thread.
 */
final class PartitionProgress {
    private final SourceEnds ends = new SourceEnds();
    private final long earlierLagNanos;

    private OptionalLong targetEnd = OptionalLong.empty();
    private long targetStart;
    private long sourceStart;
    private long sampledAtNanos;
    private boolean sampled;
    private boolean caughtUp;
    private OptionalLong completeAtNanos;

    /** The oldest sample of the source's end that the target has not reached. */
    private @Nullable Sample awaited;

    private record Sample(long endOffset, long atNanos) {}

    /** @param earlier what an earlier mirror has reported of the topic */
    PartitionProgress(Optional<MirrorAdmin.Topic> earlier, long nowNanos) {
        this.sampledAtNanos = nowNanos;
        this.earlierLagNanos = earlier.flatMap(MirrorAdmin.Topic::lag)
                .map(PartitionProgress::nanosOf)
                .orElse(0L);
        this.completeAtNanos = earlier.flatMap(topic -> topic.progress()
                        .flatMap(MirrorAdmin.Progress::tombstoneAgeMax)
                        .map(age -> OptionalLong.of(nowNanos - nanosOf(age.plus(topic.unreportedFor())))))
                .orElse(OptionalLong.empty());
    }

    /** Half the range, so that differences of times cannot overflow. */
    private static long nanosOf(Duration duration) {
        return Math.min(Long.MAX_VALUE / 2, TimeUnit.NANOSECONDS.convert(duration));
    }

    /** @param beganNanos a time before the offsets were looked up */
    void started(PartitionCalls.Start start, long beganNanos) {
        if (start.endOffset() < targetEnd.orElse(0)) {
            completeAtNanos = OptionalLong.empty();
        }
        if (start.startOffset() == start.endOffset()) {
            complete(beganNanos);
        }
        sourceStart = start.startOffset();
        written(start.startOffset(), start.endOffset(), beganNanos);
        sampled(start.sourceEnd(), beganNanos);
    }

    /** Records the source's end from a request that was sent after this time. */
    void sampled(long sourceEnd, long askedNanos) {
        ends.seen(sourceEnd, sampled ? askedNanos : askedNanos - earlierLagNanos);
        sampled = true;
        sampledAtNanos = askedNanos - sampledAtNanos > 0 ? askedNanos : sampledAtNanos;
        if (awaited == null) {
            awaited = new Sample(sourceEnd, askedNanos);
        }
        checkAwaited();
    }

    /** Records the source's end that came with records. It may have waited in a buffer, so it proves nothing about tombstones. */
    void fetched(long sourceEnd, long nowNanos) {
        ends.seen(sourceEnd, nowNanos);
    }

    void sourceStartsAt(long offset) {
        sourceStart = Math.max(sourceStart, offset);
    }

    void written(long startOffset, long endOffset, long nowNanos) {
        targetStart = startOffset;
        targetEnd = OptionalLong.of(endOffset);
        ends.copied(endOffset, nowNanos);
        checkAwaited();
    }

    private void checkAwaited() {
        if (awaited != null && awaited.endOffset <= targetEnd.orElse(-1)) {
            complete(awaited.atNanos);
            awaited = null;
            caughtUp = true;
        }
    }

    /** Records that the copy lacked no tombstone at this time. */
    void complete(long atNanos) {
        if (completeAtNanos.isEmpty() || atNanos - completeAtNanos.getAsLong() > 0) {
            completeAtNanos = OptionalLong.of(atNanos);
        }
    }

    /** Returns the age of the oldest tombstone that the copy may still need, if that is known. */
    Optional<Duration> tombstoneAgeMax(long nowNanos) {
        return completeAtNanos.isPresent()
                ? Optional.of(Duration.ofNanos(nowNanos - completeAtNanos.getAsLong()))
                : Optional.empty();
    }

    boolean tombstonesMayHaveExpired(Duration retention, long nowNanos) {
        return tombstoneAgeMax(nowNanos)
                .map(age -> age.compareTo(retention) >= 0)
                .orElse(true);
    }

    OptionalLong targetEnd() {
        return targetEnd;
    }

    long targetStart() {
        return targetStart;
    }

    long sourceStart() {
        return sourceStart;
    }

    boolean hasCaughtUp() {
        return caughtUp;
    }

    long sourceOffsets() {
        return Math.max(0, ends.latestEnd() - sourceStart);
    }

    long lagOffsets() {
        return Math.max(0, ends.latestEnd() - Math.max(sourceStart, targetEnd.orElse(0)));
    }

    /** @param staleNanos a source that has not given its end for this long may have any number of new records */
    Duration lag(long nowNanos, long staleNanos) {
        long silentNanos = nowNanos - sampledAtNanos + (sampled ? 0 : earlierLagNanos);
        return Duration.ofNanos(Math.max(ends.lagNanos(nowNanos), silentNanos > staleNanos ? silentNanos : 0));
    }
}

package io.flotilla.client.consumer;

import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.metadata.ResolvedOffset;
import io.flotilla.client.transport.RetrySchedule;
import io.flotilla.protocol.error.LogException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The consumer's state for one assigned partition: its position, and whether it needs an offset lookup or a stream.
 *
 * <p>Pure; confined to the {@link Fetcher}'s lock. Times are {@link System#nanoTime} values.
 */
final class Cursor {
    final TopicPartition partition;

    /** The id of the intended topic; empty for whichever topic has the name. */
    final String assignedTopicId;

    final RetryState retryState;

    /** The start position. */
    private Position start;

    private boolean lookingUp;

    /** Null until the start position is resolved to an offset. */
    private @Nullable ReadProgress progress;

    /** How often the position was reset automatically. */
    private int resetCount;

    /** The position to reset to once the buffered records are returned; null if no reset is pending. */
    private @Nullable Position pendingReset;

    /** Increases with each seek and pause, so that older chunks can be recognized. */
    private long epoch;

    private boolean paused;

    /** The stream that reads the partition; null while none does. */
    private @Nullable BrokerStream stream;

    /** When a broker last reported the high watermark. */
    private long highWatermarkNanos;

    private OptionalLong highWatermark = OptionalLong.empty();

    /** What {@code poll} throws once the buffered records are returned. */
    private @Nullable LogException error;

    Cursor(TopicPartition partition, StartPosition startPosition, RetrySchedule retries, long nowNanos) {
        this.partition = partition;
        this.assignedTopicId = startPosition.topicId();
        this.retryState = new RetryState(retries, nowNanos);
        moveTo(startPosition.position(), assignedTopicId);
    }

    // ---- seek, pause and resume

    void seek(Position target) {
        detach();
        // A record's position refers to the topic that it was read from; any other position refers to the topic that
        // has the name now.
        boolean ofRecord = target instanceof Position.AtRecord;
        moveTo(target, ofRecord && progress != null ? progress.topicId() : assignedTopicId);
    }

    /** Changes the position and clears any error. */
    private void moveTo(Position target, String topicId) {
        epoch++;
        error = null;
        retryState.resetNotFound();
        lookingUp = false;
        start = target;
        pendingReset = null;
        if (target instanceof Position.AtOffset at) {
            progress = ReadProgress.from(resetCount, topicId, at.offset(), at.offset());
        } else if (target instanceof Position.AtRecord at) {
            progress = ReadProgress.from(resetCount, topicId, at.readFrom(), at.returnFrom());
        } else {
            progress = null;
        }
    }

    void pause() {
        detach();
        paused = true;
        dropBuffered();
    }

    void resume() {
        paused = false;
    }

    boolean isPaused() {
        return paused;
    }

    /** Called when the partition is no longer assigned. */
    void abandon() {
        detach();
        epoch++;
    }

    /** Drops the prefetched records, so that they are fetched again. */
    private void dropBuffered() {
        ReadProgress current = progress;
        if (current == null) {
            return; // the result of a pending lookup must still apply
        }
        if (current.chunksBuffered() > 0) {
            error = null; // the error came after them, and will occur again
        }
        epoch++;
        pendingReset = null;
        progress = current.dropped();
    }

    // ---- the position

    /** Returns whether an offset lookup should start now. */
    boolean needsPosition(long nowNanos) {
        return progress == null && !lookingUp && error == null && retryState.isDue(nowNanos);
    }

    /** Returns the position to resolve; empty if the offset is known. */
    Optional<Position> beginLookup() {
        lookingUp = progress == null;
        return lookingUp ? Optional.of(start) : Optional.empty();
    }

    void lookedUp(ResolvedOffset found) {
        moveTo(Position.offset(found.offset()), found.topicId());
    }

    void lookupFailed() {
        lookingUp = false;
    }

    /** Returns the offset of the next record that {@code poll} returns; empty while that is being looked up. */
    OptionalLong position() {
        return progress == null ? OptionalLong.empty() : OptionalLong.of(progress.position());
    }

    /** Returns the progress; empty while the start position is being resolved. */
    Optional<ReadProgress> progress() {
        return Optional.ofNullable(progress);
    }

    /**
     * Like {@link #progress()}, but throws if the lookup has failed.
     *
     * @throws LogException why the start position cannot be resolved
     */
    Optional<ReadProgress> progressOrThrow() {
        if (error != null && progress == null) {
            throw error;
        }
        return progress();
    }

    /** Increases whenever the position changes other than by reading. */
    long epoch() {
        return epoch;
    }

    // ---- the topic

    /**
     * Returns the id of the position's topic. It is empty until it is known, and any topic with the name is accepted
     * until then.
     */
    String topicId() {
        return requireProgress().topicId();
    }

    /** Binds the position to the topic from which a broker has served it. */
    void bindTopicId(String topicId) {
        if (requireProgress().topicId().isEmpty()) {
            progress = requireProgress().withTopicId(topicId);
        }
    }

    // ---- the stream and its chunks

    boolean needsStream(long nowNanos) {
        return stream == null
                && progress != null
                && pendingReset == null
                && !paused
                && error == null
                && retryState.isDue(nowNanos);
    }

    /** Only for {@link BrokerStream}, which keeps both sides of the link consistent. */
    void setStream(@Nullable BrokerStream reader) {
        stream = reader;
    }

    private void detach() {
        BrokerStream reader = stream;
        if (reader != null) {
            reader.detach(this);
        }
    }

    /** Returns the offset of the next record from the broker. */
    long fetchOffset() {
        return requireProgress().fetchOffset();
    }

    /** Accepts a chunk that ends before {@code nextOffset}, which is greater than {@link #fetchOffset}. */
    BufferedChunk buffer(ByteBuffer batches, long nextOffset, BrokerStream from) {
        BufferedChunk arrived = new BufferedChunk(this, epoch, batches, requireProgress(), nextOffset, from);
        progress = requireProgress().buffered(nextOffset);
        return arrived;
    }

    /** Advances the position within a current chunk. */
    void returnedUpTo(long offset) {
        progress = requireProgress().returnedUpTo(offset);
    }

    /** Called when a current chunk has left the buffer. */
    void released() {
        progress = requireProgress().released();
        applyPendingReset();
    }

    /** For operations that are possible only after the start position is resolved. */
    private ReadProgress requireProgress() {
        ReadProgress current = progress;
        if (current == null) {
            throw new IllegalStateException(partition + " is read before its start position is known: " + start);
        }
        return current;
    }

    void updateHighWatermark(long newHighWatermark, long nowNanos) {
        highWatermark = OptionalLong.of(newHighWatermark);
        highWatermarkNanos = nowNanos;
        retryState.succeeded();
    }

    OptionalLong highWatermark() {
        return highWatermark;
    }

    /** Returns the known lag in records. */
    long lag() {
        return highWatermark.isPresent()
                ? Math.max(0, highWatermark.getAsLong() - position().orElse(Long.MAX_VALUE))
                : 0;
    }

    /** Returns whether the position has reached a high watermark that is less than {@code silenceMaxNanos} old. */
    boolean isCaughtUp(long nowNanos, long silenceMaxNanos) {
        return stream != null
                && nowNanos - highWatermarkNanos < silenceMaxNanos
                && highWatermark.isPresent()
                && position().orElse(-1) >= highWatermark.getAsLong();
    }

    // ---- errors and resets

    /** Fails the partition until the application seeks. */
    void fail(LogException failure) {
        error = failure;
    }

    /** Fails the partition at an unreadable record, and drops the prefetched records. */
    void failAtPosition(LogException failure) {
        detach();
        dropBuffered();
        error = failure;
    }

    /** Returns what {@code poll} must throw now. Records before the error are returned first. */
    Optional<LogException> failureToThrow() {
        boolean buffered = progress != null && progress.chunksBuffered() > 0;
        return buffered || paused ? Optional.empty() : Optional.ofNullable(error);
    }

    /**
     * Resets the position once the buffered records are returned. Records that were already returned may then be
     * returned again.
     */
    void resetTo(Position target) {
        pendingReset = target;
        applyPendingReset();
    }

    private void applyPendingReset() {
        Position target = pendingReset;
        if (target != null && requireProgress().chunksBuffered() == 0) {
            resetCount++;
            moveTo(target, requireProgress().topicId());
        }
    }
}

package io.flotilla.client.group;

import io.flotilla.client.CommittedOffset;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Decides which offset of one assigned partition is to be committed.
 *
 * <p>An offset that the application commits explicitly overrides everything processed before it. A later position
 * replaces it only if the position has advanced since then and is not below that offset, or if the reader has been
 * moved.
 *
 * <p>Threading: confined to the consumer's thread.
 */
final class PartitionProgress {
    private static final long NONE = -1;

    /** The last position reported as processed since the reader was moved. */
    private long position = NONE;

    /** Lower positions would undo an explicit commit. */
    private long committableMin;

    private long committable = NONE;
    private @Nullable Sent lastSent;

    private record Sent(CommittedOffset offset, CompletableFuture<Void> outcome) {}

    /** Starts at the group's committed offset. */
    void startAt(long offset) {
        position = offset;
        sent(CommittedOffset.of(offset), CompletableFuture.completedFuture(null));
    }

    /** Records that everything before {@code next} is processed. */
    void processed(long next) {
        if (next < position) { // the reader was reset, for example because its offset was out of range
            followPosition();
        }
        position = next;
        if (next >= committableMin) {
            committable = next;
        }
    }

    /** Makes the next processed position committable, wherever it is. */
    void followPosition() {
        position = NONE;
        committableMin = 0;
    }

    /** Records that the application commits {@code offset} explicitly. */
    void override(long offset) {
        committable = NONE;
        committableMin = position > offset ? position + 1 : offset;
    }

    /** Commits take effect in order, so only the last one sent says what is committed. */
    void sent(CommittedOffset offset, CompletableFuture<Void> outcome) {
        lastSent = new Sent(offset, outcome);
    }

    /** Returns the offset to commit; empty if there is none or it is known to be committed. */
    Optional<CommittedOffset> uncommitted() {
        if (committable == NONE) {
            return Optional.empty();
        }
        Sent last = lastSent;
        if (last == null || last.offset().offset() != committable) {
            return Optional.of(CommittedOffset.of(committable));
        }
        if (!last.outcome().isDone()) { // it may still fail, and a repetition must not erase its metadata
            return Optional.of(last.offset());
        }
        return last.outcome().isCompletedExceptionally()
                ? Optional.of(CommittedOffset.of(committable))
                : Optional.empty();
    }
}

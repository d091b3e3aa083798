package io.flotilla.broker.group;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Rejects a member's commit that arrives after a later one. A client that times out sends its next commit while the abandoned
 * attempt may still be in the network or in a queue.
 *
 * <p>Sequence numbers are kept in memory, and those of departed members are dropped whenever their number has doubled. A new coordinator starts without them: attempts that
 * were sent to its predecessor fail there.
 *
 * <p>Threading: safe for all threads.
 */
final class CommitOrder {
    /** The number of tracked members at which those that have left are first dropped. */
    private static final int REMEMBERED_MIN = 1_000;

    // Guarded by this.
    private final Map<MemberKey, Long> highest = new HashMap<>();
    private int rememberedMax = REMEMBERED_MIN;

    /**
     * Fails with CONFLICT if the member has sent a higher sequence number.
     *
     * @param enqueue queues the commit without blocking; it runs under the lock, so that commits are queued in the order checked
     */
    synchronized <T> CompletableFuture<T> admit(
            MemberKey member, long sequence, Supplier<CompletableFuture<T>> enqueue) {
        long newest = highest.merge(member, sequence, Math::max);
        if (sequence < newest) {
            return CompletableFuture.failedFuture(new Refused(
                    ErrorCode.CONFLICT,
                    "commit " + sequence + " of member '" + member.memberId() + "' arrived after its commit " + newest
                            + " and was not applied; to commit these offsets, send them with a higher sequence number",
                    Map.of("group", member.group(), "member_id", member.memberId())));
        }
        return enqueue.get();
    }

    /** Forgets members that have left, if there may be many. */
    synchronized void retain(Predicate<MemberKey> isMember) {
        if (highest.size() > rememberedMax) {
            highest.keySet().removeIf(isMember.negate());
            rememberedMax = Math.max(REMEMBERED_MIN, 2 * highest.size());
        }
    }
}

package io.flotilla.raftlog.raft;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** One member's handle on its group. */
public interface ReplicatedGroup {
    GroupId id();

    /** Returns the peers of the latest known configuration. */
    List<Peer> peers();

    /**
     * Returns the voters if the latest configuration is committed and not joint; empty otherwise, and if this member is
     * not the leader.
     */
    Optional<List<Peer>> committedPeers();

    /**
     * Returns the followers that could take over the leadership without delay: they have responded within the maximum
     * election timeout and lack few entries. Empty if this member is not the leader.
     */
    Set<PeerId> caughtUpFollowers();

    /** Returns the current view of the leadership, without blocking. */
    Leadership leadership();

    /** Returns this member's progress, without blocking; empty if it is not open or the progress is unavailable. */
    default Optional<GroupProgress> progress() {
        return Optional.empty();
    }

    /**
     * Replicates an entry. Entries proposed by one thread keep their order.
     *
     * <p>Fails with {@link io.flotilla.protocol.error.NotLeader} or a retriable
     * {@link io.flotilla.protocol.error.Refused}: {@code LEADER_NOT_READY} and {@code OVERLOADED} when nothing was
     * replicated, {@code TIMEOUT} when the outcome is unknown ({@code NotLeader} too, if it comes after the entry was
     * accepted). Errors arrive through the future, never as a throw.
     *
     * @param entry complete and immutable from now on; at most the host's entry limit
     * @return what {@link ReplicatedState#apply} answered here, once the entry is durable on a majority
     */
    CompletableFuture<Object> propose(ByteBuffer entry);

    /**
     * Makes the next read linearizable, using ReadIndex: completes when this member has confirmed its leadership and
     * applied every entry that was committed before the call. Fails like {@link #propose} if it is not the leader.
     */
    CompletableFuture<Void> readBarrier();

    /** Takes a checkpoint now and purges the log up to it. */
    CompletableFuture<LogPosition> checkpoint();

    /**
     * Stops this member because its state can no longer be trusted. It stops voting, acknowledging and serving. The
     * call does not block and may be repeated; {@link ReplicatedState#failed} reports when the member has stopped.
     */
    void stop(Throwable cause);

    /**
     * Adds or removes one voter, on the leader. A new peer first catches up as a learner. The call fails if another
     * change is in progress, if {@code expected} is not the current set of voters, or if more than one voter would
     * change, because the old and new majorities must overlap.
     *
     * @return completes when the new configuration is committed. Otherwise it fails with a retriable error, and the
     *     configuration may still be committed later
     */
    CompletableFuture<Void> changePeers(List<Peer> expected, List<Peer> wanted);

    /**
     * Transfers the leadership to another voter. Completes when that voter leads; otherwise fails with a retriable
     * error.
     */
    CompletableFuture<Void> transferLeadership(PeerId target);
}

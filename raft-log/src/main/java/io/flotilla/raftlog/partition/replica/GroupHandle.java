package io.flotilla.raftlog.partition.replica;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds a replica's Raft member, which can be detached and replaced, and knows why the replica cannot lead.
 *
 * <p>Threading: thread-safe; the state is in volatile fields, each replaced as a whole.
 */
final class GroupHandle {
    private final PartitionId partition;
    private volatile @Nullable ReplicatedGroup member;
    private volatile @Nullable Throwable failure;
    private volatile Leadership lastLeadership = Leadership.UNKNOWN;

    GroupHandle(PartitionId partition) {
        this.partition = partition;
    }

    void attach(ReplicatedGroup opened) {
        member = opened;
    }

    void detach() {
        member = null;
    }

    Optional<ReplicatedGroup> member() {
        return Optional.ofNullable(member);
    }

    /** Calls the member, or fails with {@link NotLeader} if there is none. */
    <T> CompletableFuture<T> call(Function<ReplicatedGroup, CompletableFuture<T>> request) {
        ReplicatedGroup open = member;
        return open == null ? CompletableFuture.failedFuture(notLeader(lastLeadership)) : request.apply(open);
    }

    /** Records why the replica has stopped, and returns whether this is its first failure. */
    synchronized boolean fail(Throwable cause) {
        if (failure != null) {
            return false;
        }
        failure = cause;
        return true;
    }

    synchronized void replaceFailure(Throwable expected, Throwable cause) {
        if (expected.equals(failure)) {
            failure = cause;
        }
    }

    synchronized void clearFailure() {
        failure = null;
    }

    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    Leadership leadership() {
        ReplicatedGroup open = member;
        Leadership newest = open == null ? lastLeadership : open.leadership();
        return failure == null
                ? newest
                : new Leadership(Leadership.Role.STOPPED, newest.term(), Optional.empty(), false);
    }

    /** Saves the reported leadership for times without a member, and returns the previous one. */
    Leadership leadershipChanged(Leadership reported) {
        Leadership before = lastLeadership;
        lastLeadership = reported;
        return before;
    }

    /** Returns the reason why the replica does not accept proposals now, if any. */
    Optional<LogException> refusal() {
        if (failure != null) {
            return Optional.of(storageFailure());
        }
        Leadership now = leadership();
        if (!now.isLeader()) {
            return Optional.of(notLeader(now));
        }
        return now.ready()
                ? Optional.empty()
                : Optional.of(new Refused(
                        ErrorCode.LEADER_NOT_READY,
                        "leader of partition " + partition + " is still applying its log; try again"));
    }

    NotLeader notLeader(Leadership now) {
        Optional<Integer> leader = now.leader().map(PeerId::nodeId);
        return new NotLeader(
                "this broker does not lead partition " + partition + "; leader of term " + now.term() + " is "
                        + leader.map(broker -> "broker " + broker).orElse("not known"),
                (int) now.term(),
                leader);
    }

    Refused storageFailure() {
        Throwable cause = failure;
        return new Refused(
                ErrorCode.STORAGE_FAILURE,
                "replica of partition " + partition + " on this broker "
                        + (cause == null ? "is not open" : "has failed: " + cause.getMessage()),
                Map.of(),
                cause);
    }
}

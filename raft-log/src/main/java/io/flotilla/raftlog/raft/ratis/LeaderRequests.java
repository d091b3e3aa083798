package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ratis.mapping.RatisErrors;
import io.flotilla.raftlog.raft.ratis.read.ReadIndexBarrier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests that only a leader accepts, other than proposals: linearizable reads through ReadIndex (Raft
 * dissertation, §6.4), leadership transfers (§3.10) and membership changes (§4.1).
 *
 * <p>Threading: thread-safe.
 */
final class LeaderRequests {
    private final GroupId id;
    private final InProcessRequests requests;
    private final ReadIndexBarrier barrier;
    private final Duration electionTimeout;
    private final Supplier<Leadership> leadership;
    private final Supplier<Optional<RaftServer.Division>> working;

    /**
     * @param electionTimeout the maximum election timeout, which limits a transfer and the silence of a responsive
     *     voter
     * @param working the Ratis member; empty before it is open and after it has failed
     */
    LeaderRequests(
            GroupId id,
            InProcessRequests requests,
            ReadIndexBarrier barrier,
            Duration electionTimeout,
            Supplier<Leadership> leadership,
            Supplier<Optional<RaftServer.Division>> working) {
        this.id = id;
        this.requests = requests;
        this.barrier = barrier;
        this.electionTimeout = electionTimeout;
        this.leadership = leadership;
        this.working = working;
    }

    CompletableFuture<@Nullable Void> readBarrier() {
        long term = leadership.get().term();
        // Ratis's own read comes second. It waits until the commit index is applied,
        // but does not always confirm the leadership.
        return asLeader(
                open -> requests.bounded(
                        id,
                        barrier.confirm(open)
                                .thenCompose(confirmed -> requests.read(open))
                                .thenApply(reply -> ifStillLeading(term, reply))),
                reply -> null);
    }

    /**
     * Rejects the read if the member has stepped down: it has confirmed nothing, and Ratis would trust the presumed new
     * leader.
     */
    private RaftClientReply ifStillLeading(long term, RaftClientReply reply) {
        Leadership now = leadership.get();
        if (!now.isLeader() || now.term() != term) {
            throw RatisErrors.notLeaderOf(id, now.term(), now.leader());
        }
        return reply;
    }

    CompletableFuture<@Nullable Void> transferLeadership(PeerId target) {
        return asLeader(open -> transfer(open, target), reply -> null);
    }

    CompletableFuture<@Nullable Void> changePeers(List<Peer> expected, List<Peer> wanted) {
        return asLeader(
                open -> MembershipChange.submit(requests, open, expected, wanted, electionTimeout), reply -> null);
    }

    private CompletableFuture<RaftClientReply> transfer(RaftServer.Division open, PeerId target) {
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                requests.client(),
                requests.self(),
                open.getMemberId().getGroupId(),
                requests.nextCallId(),
                RaftPeerId.valueOf(target.value()),
                electionTimeout.toMillis());
        try {
            return requests.bounded(id, open.getRaftServer().transferLeadershipAsync(request));
        } catch (IOException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /** Runs a request that only a leader can serve, and maps its failure to the documented errors. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback completes the result
    private <T extends @Nullable Object> CompletableFuture<T> asLeader(
            Function<RaftServer.Division, CompletableFuture<RaftClientReply>> request,
            Function<RaftClientReply, T> resultOf) {
        RaftServer.Division open = working.get().orElse(null);
        Leadership now = leadership.get();
        if (open == null || !now.isLeader()) {
            return CompletableFuture.failedFuture(RatisErrors.notLeaderOf(id, now.term(), now.leader()));
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            request.apply(open).whenComplete((reply, failure) -> {
                Throwable failed = failure != null ? failure : reply.getException();
                if (failed != null) {
                    result.completeExceptionally(
                            RatisErrors.of(id, leadership.get().term(), failed));
                } else {
                    result.complete(resultOf.apply(reply));
                }
            });
        } catch (RuntimeException failure) {
            result.completeExceptionally(RatisErrors.of(id, now.term(), failure));
        }
        return result;
    }
}

package io.flotilla.raftlog.raft.ratis;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.raft.ratis.mapping.RatisErrors;
import io.flotilla.raftlog.raft.ratis.replication.PendingProposals;
import io.flotilla.raftlog.raft.ratis.store.MemberStorage;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Appends a member's proposals to its log while it is the leader, and fails those that time out or outlive the
 * leadership.
 *
 * <p>Threading: thread-safe. {@link #propose} takes the member's lock on the calling thread, and blocks there while the
 * group's disk queue is full.
 */
final class Proposer {
    private final GroupId id;
    private final int entryBytesMax;
    private final InProcessRequests requests;
    private final ByteString client;
    private final PendingProposals proposals;
    private final MemberLifecycle lifecycle;
    private final LeadershipTracker leadership;
    private final MemberStorage storage;
    private final HostThreads threads;
    private final BackgroundTask timeouts;

    Proposer(
            GroupId id,
            int entryBytesMax,
            InProcessRequests requests,
            PendingProposals proposals,
            MemberLifecycle lifecycle,
            LeadershipTracker leadership,
            MemberStorage storage,
            HostThreads threads) {
        this.id = id;
        this.entryBytesMax = entryBytesMax;
        this.requests = requests;
        this.client = requests.clientOf(id).toByteString();
        this.proposals = proposals;
        this.lifecycle = lifecycle;
        this.leadership = leadership;
        this.storage = storage;
        this.threads = threads;
        this.timeouts =
                new BackgroundTask("expiring proposals to group " + id, () -> proposals.expire(System.nanoTime()));
    }

    /** Implements {@link ReplicatedGroup#propose}. */
    CompletableFuture<Object> propose(ByteBuffer entry) {
        if (entry.remaining() > entryBytesMax) {
            return CompletableFuture.failedFuture(tooLarge(entry.remaining()));
        }
        RaftServer.Division open = lifecycle.division();
        if (open == null || lifecycle.hasFailed()) {
            return CompletableFuture.failedFuture(leadership.notLeader());
        }
        if (storage.refusesProposals() && leadership.current().isLeader()) {
            return CompletableFuture.failedFuture(new Refused(
                    ErrorCode.OVERLOADED,
                    "the write-ahead log has too many uncommitted entries, among them some of group " + id
                            + "; try again when its followers respond"));
        }
        StateMachineLogEntryProto proposal = StateMachineLogEntryProto.newBuilder()
                .setLogData(UnsafeByteOperations.unsafeWrap(entry))
                .setClientId(client)
                .setCallId(requests.nextCallId())
                .build();
        CompletableFuture<Object> result = new CompletableFuture<>();
        try {
            RatisInternals.propose(
                    open,
                    proposal,
                    termIndex -> proposals.add(termIndex, entry.remaining(), System.nanoTime(), result));
        } catch (RaftException | Refused refused) {
            result.completeExceptionally(RatisErrors.of(id, leadership.current().term(), refused));
        } catch (RuntimeException | Error failure) { // the proposal may be pending at an index without an entry
            lifecycle.threadEnded(Thread.currentThread(), failure);
            proposals.fail(RatisErrors.notApplied(id));
            result.completeExceptionally(RatisErrors.notApplied(id));
        }
        return result;
    }

    private Refused tooLarge(int bytes) {
        return new Refused(
                ErrorCode.RECORD_TOO_LARGE,
                "entry of " + bytes + " bytes for group " + id + " exceeds the limit of " + entryBytesMax,
                Map.of("bytes", Integer.toString(bytes), "bytes_max", Integer.toString(entryBytesMax)));
    }

    boolean hasPending() {
        return !proposals.isEmpty();
    }

    /** Queues the failure of the proposals that have timed out, if there are any. */
    void poll(long nowNanos) {
        if (proposals.hasOverdue(nowNanos)) {
            timeouts.queue(threads.work());
        }
    }

    /** Fails all pending proposals, because the member is no longer the leader. */
    void steppedDown() {
        proposals.fail(leadership.notLeader());
    }
}

package io.flotilla.raftlog.raft.ratis.follower;

import io.flotilla.raftlog.background.DaemonThreads;
import io.flotilla.raftlog.background.SerialTaskExecutor;
import io.flotilla.raftlog.raft.ratis.history.HistoryCheck;
import io.flotilla.raftlog.raft.ratis.net.Message;
import io.flotilla.raftlog.raft.ratis.net.MessageType;
import io.flotilla.raftlog.raft.ratis.net.RejectionCounter;
import io.flotilla.raftlog.raft.ratis.net.RejectionCounter.Reason;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import io.flotilla.raftlog.raft.ratis.rpc.Responder;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.ProtoUtils;

/**
 * Handles the AppendEntries requests that this server's members receive, including heartbeats (Raft dissertation,
 * §3.5).
 *
 * <p>A group's requests reach Ratis in arrival order, through its {@link GroupQueue}. A group whose lock is held blocks
 * one thread of the shared pool and no other group.
 *
 * <p>Threading: thread-safe; no method blocks its caller, except {@link #close}.
 */
public final class AppendEntriesHandler implements AutoCloseable {
    private static final long CLOSE_SECONDS = 5;

    /** The longest time that the responses to a batch of heartbeats wait for the slowest group. */
    private static final long BATCH_MILLIS = 20;

    private final Wire wire;
    private final Responder responder;
    private final RejectionCounter rejectionCounter;
    private final SerialTaskExecutor executor;
    private final ScheduledThreadPoolExecutor timer;
    private final Map<UUID, GroupQueue> groups = new ConcurrentHashMap<>();
    private final AppendEntriesFilter filter = new AppendEntriesFilter();

    /** @param name the prefix of the timer thread's name */
    public AppendEntriesHandler(
            Wire wire,
            Responder responder,
            RejectionCounter rejectionCounter,
            SerialTaskExecutor executor,
            String name) {
        this.wire = wire;
        this.responder = responder;
        this.rejectionCounter = rejectionCounter;
        this.executor = executor;
        this.timer = new ScheduledThreadPoolExecutor(1, DaemonThreads.named(name + "-raft-replies"));
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Queues a request with entries. The response is sent later. */
    public void appendEntries(RaftPeerId from, Message request) {
        AppendEntriesRequestProto append = (AppendEntriesRequestProto) request.part();
        boolean queued = queueOf(request.group()).offer(() -> {
            try {
                RaftServer.Division member = responder.memberOf(from, request.group(), append.getServerRequest());
                responder.reply(from, request, member, append(member, append));
            } catch (IOException | RuntimeException failure) {
                responder.reject(from, request, failure);
            }
        });
        if (!queued) {
            rejectionCounter.record(Reason.OVERLOADED, from, "appends of group " + request.group());
            responder.reject(from, request, new IOException("too many requests of the group are waiting"));
        }
    }

    private CompletableFuture<AppendEntriesReplyProto> append(
            RaftServer.Division member, AppendEntriesRequestProto request) throws IOException {
        MemberStartedCheck.require(member);
        HistoryCheck.of(member).verify(request.getServerRequest(), request.getLeaderTerm());
        return filter.append(member, request, checked -> passToRatis(member, checked));
    }

    /**
     * Passes one request of a group at a time to Ratis. A follower checks and appends under its lock, so that no vote
     * comes between the two. A member in another role waits for that role to end, which may need the lock.
     */
    private CompletableFuture<AppendEntriesReplyProto> passToRatis(
            RaftServer.Division member, AppendEntriesRequestProto append) throws IOException {
        RaftServerAsynchronousProtocol ratis = (RaftServerAsynchronousProtocol) member;
        synchronized (queueOf(member.getMemberId().getGroupId().getUuid())) {
            synchronized (member) {
                if (member.getInfo().isFollower()) {
                    return ratis.appendEntriesAsync(append);
                }
            }
            return ratis.appendEntriesAsync(append);
        }
    }

    /** Queues the heartbeats of a message for their groups. The responses are sent later, as a batch. */
    @SuppressWarnings("FutureReturnValueIgnored") // the results go into the batch
    public void heartbeats(RaftPeerId from, Message request) {
        HeartbeatReplyBatch batch = new HeartbeatReplyBatch(
                request.parts().size(),
                replies -> wire.send(from, Message.multiGroup(MessageType.HEARTBEAT_REPLIES, request.call(), replies)));
        for (MessageLite part : request.parts()) {
            AppendEntriesRequestProto heartbeat = (AppendEntriesRequestProto) part;
            UUID group = ProtoUtils.toRaftGroupId(heartbeat.getServerRequest().getRaftGroupId())
                    .getUuid();
            boolean queued = queueOf(group).offer(() -> heartbeat(from, group, heartbeat, batch));
            if (!queued) {
                rejectionCounter.record(Reason.OVERLOADED, from, "heartbeats of group " + group);
                batch.skip();
            }
        }
        timer.schedule(batch::onTimeout, BATCH_MILLIS, TimeUnit.MILLISECONDS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the results go into the batch
    private void heartbeat(
            RaftPeerId from, UUID group, AppendEntriesRequestProto heartbeat, HeartbeatReplyBatch batch) {
        try {
            RaftServer.Division member = responder.memberOf(from, group, heartbeat.getServerRequest());
            append(member, heartbeat).whenComplete((reply, failure) -> {
                if (failure == null && responder.isDurable(member)) {
                    batch.add(reply);
                } else {
                    batch.skip();
                }
            });
        } catch (IOException | RuntimeException failure) {
            batch.skip();
        }
    }

    /** Drops the queue of a group that has no local member. */
    public void forget(UUID group) {
        groups.remove(group);
    }

    private GroupQueue queueOf(UUID group) {
        return groups.computeIfAbsent(group, id -> new GroupQueue(executor));
    }

    @Override
    public void close() {
        DaemonThreads.stop(timer, CLOSE_SECONDS);
    }
}

package io.flotilla.raftlog.raft.ratis;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ratis.files.EntryOwner;
import io.flotilla.raftlog.raft.ratis.mapping.RatisErrors;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.apache.ratis.server.RaftServer;

/**
 * Submits client requests to a local Ratis member without a network hop or a copy, and applies their timeouts.
 *
 * <p>It relies on an undocumented fact: a {@link RaftServer.Division} is a {@link RaftClientAsynchronousProtocol},
 * whose method runs on the calling thread. The documented {@code RaftServer.submitClientRequestAsync} switches threads
 * and blocks the caller meanwhile.
 *
 * <p>There is one client id per host and group ({@link EntryOwner}) and call ids only increase, so Ratis's retry cache
 * never has a hit.
 */
final class InProcessRequests {
    private final ClientId client = ClientId.randomId();
    private final long proposer = UUID.randomUUID().getLeastSignificantBits();
    private final AtomicLong callIds = new AtomicLong();
    private final RaftPeerId self;
    private final HostThreads threads;
    private final Duration timeout;
    private final Map<Long, CompletableFuture<RaftClientReply>> outstanding = new ConcurrentHashMap<>();
    private final AtomicLong outstandingKeys = new AtomicLong();

    InProcessRequests(RaftPeerId self, HostThreads threads, Duration timeout) {
        this.self = self;
        this.threads = threads;
        this.timeout = timeout;
    }

    /** Returns the client id for requests that append no entry. */
    ClientId client() {
        return client;
    }

    /** Returns the client id for a group's proposals. */
    ClientId clientOf(GroupId group) {
        return EntryOwner.clientId(group.value(), proposer);
    }

    /** Identifies this process in those client ids. */
    long proposer() {
        return proposer;
    }

    long nextCallId() {
        return callIds.incrementAndGet();
    }

    RaftPeerId self() {
        return self;
    }

    Duration timeout() {
        return timeout;
    }

    /** Waits until the division has applied what was committed before the call. */
    CompletableFuture<RaftClientReply> read(RaftServer.Division division) {
        RaftGroupId group = division.getMemberId().getGroupId();
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(self)
                .setGroupId(group)
                .setCallId(nextCallId())
                .setMessage(Message.EMPTY)
                .setType(RaftClientRequest.readRequestType())
                .build();
        try {
            return bounded(
                    new GroupId(group.getUuid()),
                    ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request));
        } catch (Exception failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    CompletableFuture<RaftClientReply> bounded(GroupId group, CompletableFuture<RaftClientReply> reply) {
        return bounded(group, reply, timeout);
    }

    /** Adds a timeout to a reply. After a timeout, dependent stages run on a worker, not on the timer. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback completes the result
    CompletableFuture<RaftClientReply> bounded(
            GroupId group, CompletableFuture<RaftClientReply> reply, Duration limit) {
        if (reply.isDone()) {
            return reply;
        }
        CompletableFuture<RaftClientReply> bounded = new CompletableFuture<>();
        long key = outstandingKeys.incrementAndGet();
        outstanding.put(key, bounded);
        Future<?> deadline = threads.timer()
                .schedule(
                        () -> threads.work()
                                .execute(() ->
                                        bounded.completeExceptionally(RatisErrors.timeout(group, limit.toMillis()))),
                        limit.toMillis(),
                        TimeUnit.MILLISECONDS);
        reply.whenComplete((result, failure) -> {
            deadline.cancel(false);
            outstanding.remove(key);
            if (failure != null) {
                bounded.completeExceptionally(failure);
            } else {
                bounded.complete(result);
            }
        });
        return bounded;
    }

    /** Fails the requests that Ratis left incomplete when it stopped. */
    void close() {
        for (CompletableFuture<RaftClientReply> request : outstanding.values()) {
            request.completeExceptionally(new AlreadyClosedException("the host of the group is closed"));
        }
        outstanding.clear();
    }
}

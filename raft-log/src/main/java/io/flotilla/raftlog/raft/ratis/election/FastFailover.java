package io.flotilla.raftlog.raft.ratis.election;

import static java.util.Objects.requireNonNull;

import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.background.DaemonThreads;
import io.flotilla.raftlog.raft.ratis.election.FastFailoverRules.Timeouts;
import io.flotilla.raftlog.raft.ratis.election.FastFailoverRules.View;
import io.flotilla.raftlog.raft.ratis.net.MessageType;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import io.flotilla.raftlog.raft.ratis.rpc.PendingCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ElectionLimiter;
import org.apache.ratis.server.impl.HostProperties;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts elections in the groups of a failed leader without waiting for the followers' election timeouts. It uses a
 * variant of Pre-Vote (Raft dissertation, §9.6) in which a lost connection replaces the timeout.
 *
 * <p>The {@link FailureDetector} decides which peers are lost. A server that loses its last connection to a peer probes it once, which
 * reconnects if the peer is alive.
 *
 * <p>In each group that the lost peer led, the remaining voters try one after another. A voter asks the others whether
 * they have also lost the leader and have no newer entry, and starts an election if a majority agrees. This replaces
 * Ratis's pre-vote, which members reject until the minimum election timeout has passed. A member that still hears from
 * the leader rejects the request, so one broken link causes no election. The attempts queue with the host's other elections.
 *
 * <p>As with Pre-Vote, a live leader is deposed if it becomes reachable between the pre-vote and the vote. It finds out
 * at its next ReadIndex round. A candidate that then reaches no peer keeps starting elections, each with a new term,
 * until it does.
 *
 * <p>Threading: thread-safe. A timer thread schedules the steps, and calls into Ratis run on threads that may block.
 */
public final class FastFailover implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FastFailover.class);

    /** The delay between two voters' attempts; enough for an election within one region. */
    private static final long STAGGER_MILLIS = 100;

    /** Extra time for the other voters to detect the loss too. */
    private static final long GRACE_MILLIS = 20;

    /** How long a member that granted a pre-vote refrains from its own attempt, so that the candidate can win. */
    private static final long PROMISE_MILLIS = 500;

    /** After this many attempts the normal election timeouts are about to expire. */
    private static final int ATTEMPTS_MAX = 5;

    private static final long CLOSE_SECONDS = 2;

    private final RaftServer server;
    private final RaftPeerId self;
    private final FailureDetector detector;
    private final PendingCalls pendingCalls;
    private final Timeouts timeouts;
    private final Consumer<Runnable> blocking;
    private final ElectionLimiter limiter;
    private final ScheduledThreadPoolExecutor timer;

    /** By group, when this member last requested and last granted a pre-vote. */
    private final Map<UUID, Long> requestedNanos = new ConcurrentHashMap<>();

    private final Map<UUID, Long> promisedNanos = new ConcurrentHashMap<>();

    /** @param blocking runs tasks that may block on a member's lock or the disk */
    public FastFailover(
            RaftServer server,
            RaftPeerId self,
            Wire wire,
            PendingCalls pendingCalls,
            Timeouts timeouts,
            Consumer<Runnable> blocking) {
        this.server = server;
        this.self = self;
        this.detector = new FailureDetector(wire, HostProperties.of(server).leaders(), timeouts);
        this.pendingCalls = pendingCalls;
        this.timeouts = timeouts;
        this.blocking = blocking;
        this.limiter = HostProperties.of(server).elections();
        this.timer = new ScheduledThreadPoolExecutor(1, DaemonThreads.named(self + "-raft-lost"));
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // ends with the timer
    public void start() {
        long millis = detector.checkIntervalMillis();
        BackgroundTask look = new BackgroundTask(
                "checking for unresponsive leaders",
                () -> detector.checkSilentPeers(peer -> blocking.accept(() -> scheduleElections(peer))));
        timer.scheduleWithFixedDelay(look, millis, millis, TimeUnit.MILLISECONDS);
    }

    /** Reports a broken lane. A lane from this server to itself, which a request to the leader can open, is ignored. */
    public void onConnectionLost(RaftPeerId peer) {
        if (!peer.equals(self) && detector.onConnectionLost(peer)) {
            blocking.accept(() -> probe(peer));
            schedule(timeouts.leaseMillis() + GRACE_MILLIS, () -> blocking.accept(() -> scheduleElections(peer)));
        }
    }

    /** Reports a connected lane. */
    public void onConnected(RaftPeerId peer) {
        if (!peer.equals(self)) {
            detector.onConnected(peer);
        }
    }

    /**
     * Sends a pre-vote to the leader itself in order to reconnect. A live leader rejects it, and the response is
     * ignored.
     */
    private void probe(RaftPeerId peer) {
        for (RaftServer.Division member : membersLedBy(peer)) {
            View view = viewOf(member);
            if (FastFailoverRules.mayStartElection(view, peer)) {
                CompletableFuture<RequestVoteReplyProto> _ = requestPreVote(member, view, peer);
                return;
            }
        }
    }

    private void scheduleElections(RaftPeerId peer) {
        List<RaftServer.Division> members = detector.isLost(peer) ? membersLedBy(peer) : List.of();
        Map<Integer, List<Attempt>> byRank = new TreeMap<>();
        for (RaftServer.Division member : members) {
            List<RaftPeerId> left = remainingVoters(member, peer);
            if (left.size() > 1) {
                byRank.computeIfAbsent(FastFailoverRules.rank(groupOf(member), self, left), first -> new ArrayList<>())
                        .add(new Attempt(member, peer, 1));
            }
        }
        byRank.forEach((rank, attempts) -> schedule(STAGGER_MILLIS * rank, () -> attempts.forEach(limiter::enter)));
        if (!members.isEmpty()) {
            LOG.info("lost a leader peer={} groups={}", peer, members.size());
        }
    }

    /** Returns the local members that follow the peer. */
    private List<RaftServer.Division> membersLedBy(RaftPeerId peer) {
        List<RaftServer.Division> members = new ArrayList<>();
        for (RaftGroupId group : server.getGroupIds()) {
            try {
                RaftServer.Division member = server.getDivision(group);
                DivisionInfo info = member.getInfo();
                if (info.getLifeCycleState() == LifeCycle.State.RUNNING && peer.equals(info.getLeaderId())) {
                    members.add(member);
                }
            } catch (IOException removed) { // skip only this group; the others still need an election
                LOG.debug("group {} was removed while listing the groups of {}", group, peer, removed);
            }
        }
        return members;
    }

    /**
     * Returns the voters except the lost leader. The result is empty during a membership change or if this member is
     * not a voter; the normal election timeouts apply then.
     */
    private List<RaftPeerId> remainingVoters(RaftServer.Division member, RaftPeerId lost) {
        RaftConfiguration peers = member.getRaftConf();
        List<RaftPeerId> voters =
                peers.getCurrentPeers().stream().map(RaftPeer::getId).toList();
        return peers.getPreviousPeers().isEmpty() && voters.contains(self) && voters.contains(lost)
                ? voters.stream().filter(voter -> !voter.equals(lost)).toList()
                : List.of();
    }

    /** One pre-vote of one member, and the election that may follow. */
    private final class Attempt implements ElectionLimiter.Candidate {
        private final RaftServer.Division member;
        private final RaftPeerId lost;
        private final int round;
        private volatile boolean asking = true;

        Attempt(RaftServer.Division member, RaftPeerId lost, int round) {
            this.member = member;
            this.lost = lost;
            this.round = round;
        }

        @Override
        public void admit() {
            blocking.accept(this::run);
        }

        @Override
        public ElectionLimiter.Priority priority() {
            return ElectionLimiter.Priority.of(member, round == 1);
        }

        @Override
        public boolean isCampaigning() {
            return asking || RatisInternals.isCampaigning(member);
        }

        @Override
        public void abandon() {
            blocking.accept(() -> RatisInternals.abandonElection(member));
        }

        private void run() {
            View view = viewOf(member);
            if (!detector.isLost(lost) || !FastFailoverRules.mayStartElection(view, lost)) {
                asking = false;
            } else if (isRecent(promisedNanos, groupOf(member))) {
                retry(PROMISE_MILLIS);
            } else {
                requestPreVotes(view);
            }
        }

        @SuppressWarnings("FutureReturnValueIgnored") // a failed request counts as a rejected pre-vote
        private void requestPreVotes(View view) {
            requestedNanos.put(groupOf(member), System.nanoTime());
            Collection<RaftPeerId> left = remainingVoters(member, lost);
            int majority = FastFailoverRules.majority(left.size() + 1);
            AtomicInteger granted = new AtomicInteger(1);
            AtomicInteger unanswered = new AtomicInteger(left.size() - 1);
            for (RaftPeerId other : left) {
                if (!other.equals(self)) {
                    requestPreVote(member, view, other).whenComplete((reply, failure) -> {
                        boolean supported =
                                failure == null && reply.getServerReply().getSuccess();
                        int count = supported ? granted.incrementAndGet() : granted.get();
                        boolean last = unanswered.decrementAndGet() == 0;
                        if (supported && count == majority) {
                            blocking.accept(() -> {
                                startElection(member, view, lost);
                                asking = false;
                            });
                        } else if (last && count < majority) {
                            retry(STAGGER_MILLIS * left.size());
                        }
                    });
                }
            }
        }

        private void retry(long millis) {
            asking = false;
            if (round < ATTEMPTS_MAX) {
                schedule(millis, () -> limiter.enter(new Attempt(member, lost, round + 1)));
            }
        }
    }

    /** Drops the state of a group whose member was removed. */
    public void forget(UUID group) {
        requestedNanos.remove(group);
        promisedNanos.remove(group);
    }

    private static boolean isRecent(Map<UUID, Long> times, UUID group) {
        Long nanos = times.get(group);
        boolean is = nanos != null && System.nanoTime() - nanos < TimeUnit.MILLISECONDS.toNanos(PROMISE_MILLIS);
        if (nanos != null && !is) {
            times.remove(group, nanos);
        }
        return is;
    }

    private CompletableFuture<RequestVoteReplyProto> requestPreVote(
            RaftServer.Division member, View view, RaftPeerId other) {
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(header(member, other))
                .setPreVote(true)
                .setCandidateTerm(view.term())
                .setCandidateLastEntry(requireNonNull(view.last()).toProto())
                .build();
        return pendingCalls.call(
                other,
                MessageType.LEADER_LOST,
                MessageType.LEADER_LOST_REPLY,
                groupOf(member),
                request,
                RequestVoteReplyProto.class);
    }

    private RaftRpcRequestProto header(RaftServer.Division member, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(self.getRaftPeerIdProto().getId())
                .setReplyId(to.getRaftPeerIdProto().getId())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        member.getMemberId().getGroupId()))
                .build();
    }

    /**
     * Starts an election by sending the member a TimeoutNow request in the leader's name (Raft dissertation, §3.10).
     */
    private void startElection(RaftServer.Division member, View view, RaftPeerId lost) {
        if (isRecent(promisedNanos, groupOf(member))) { // granted to a voter of lower rank since the request
            return;
        }
        RaftRpcRequestProto inItsName = header(member, self).toBuilder()
                .setRequestorId(lost.getRaftPeerIdProto().getId())
                .build();
        try {
            StartLeaderElectionReplyProto reply = ((RaftServerProtocol) member)
                    .startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                            .setServerRequest(inItsName)
                            .setLeaderLastEntry(requireNonNull(view.last()).toProto())
                            .build());
            LOG.info(
                    "starting an election, since the leader is lost group={} leader={} started={}",
                    groupOf(member),
                    lost,
                    reply.getServerReply().getSuccess());
        } catch (IOException | RuntimeException failure) { // the election timeout is the fallback
            LOG.debug("could not start an election group={}", groupOf(member), failure);
        }
    }

    /** Handles another member's pre-vote request. */
    RequestVoteReplyProto handlePreVote(RaftServer.Division member, RequestVoteRequestProto request) {
        View view = viewOf(member);
        RaftPeerId leader = view.leader();
        RaftRpcRequestProto asked = request.getServerRequest();
        TermIndex last = TermIndex.valueOf(request.getCandidateLastEntry());
        boolean supports = leader != null
                && FastFailoverRules.grantsPreVote(view, detector.isLost(leader), request.getCandidateTerm(), last)
                && !(FastFailoverRules.isTied(view, last)
                        && hasPriorityOver(member, leader, RaftPeerId.valueOf(asked.getRequestorId())));
        if (supports) {
            promisedNanos.put(groupOf(member), System.nanoTime());
        }
        LOG.debug("asked whether the leader is lost group={} leader={} supports={}", groupOf(member), leader, supports);
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(asked.getRequestorId())
                        .setReplyId(asked.getReplyId())
                        .setRaftGroupId(asked.getRaftGroupId())
                        .setSuccess(supports))
                .setTerm(view.term())
                .build();
    }

    /** Returns whether this member has also requested pre-votes and ranks before the other, which breaks the tie. */
    private boolean hasPriorityOver(RaftServer.Division member, RaftPeerId lost, RaftPeerId other) {
        UUID group = groupOf(member);
        List<RaftPeerId> left = remainingVoters(member, lost);
        return isRecent(requestedNanos, group)
                && left.contains(other)
                && FastFailoverRules.rank(group, self, left) < FastFailoverRules.rank(group, other, left);
    }

    private static View viewOf(RaftServer.Division member) {
        DivisionInfo info = member.getInfo();
        try {
            return new View(
                    info.isFollower(),
                    info.getLeaderId(),
                    info.getCurrentTerm(),
                    member.getRaftLog().getLastEntryTermIndex());
        } catch (IllegalStateException logClosed) { // the member is stopping
            return new View(false, null, info.getCurrentTerm(), null);
        }
    }

    private static UUID groupOf(RaftServer.Division member) {
        return member.getMemberId().getGroupId().getUuid();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // ends with the timer
    private void schedule(long millis, Runnable task) {
        try {
            timer.schedule(task, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.debug("closed before the task could run");
        }
    }

    @Override
    public void close() {
        DaemonThreads.stop(timer, CLOSE_SECONDS);
    }
}

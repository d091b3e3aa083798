package io.flotilla.raftlog.raft.ratis;

import io.flotilla.protocol.error.NotLeader;
import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.election.FirstElectionTimeout;
import io.flotilla.raftlog.raft.ratis.mapping.RatisErrors;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reads a member's role, term and leader from Ratis, and notifies its state machine and the host's observer of changes.
 * A new leader is ready once it has applied an entry of its own term, and thus all earlier committed entries (Raft
 * dissertation, §3.6.2 and §6.4).
 *
 * <p>Threading: thread-safe; no method blocks. Notifications run on the host's notification thread.
 */
final class LeadershipTracker {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTracker.class);

    private final GroupId id;
    private final PeerId self;
    private final ReplicatedState state;
    private final MemberLifecycle lifecycle;
    private final HostThreads threads;
    private final FirstElectionTimeout firstElections;
    private final RaftObserver observer;
    private final BackgroundTask announcements;

    /** Written only by the notification thread. */
    private volatile Leadership announced = Leadership.UNKNOWN;

    private final AtomicBoolean awaitsFirstLeader = new AtomicBoolean();
    private boolean settled;
    private volatile long readyTerm = -1;

    LeadershipTracker(
            GroupId id,
            PeerId self,
            ReplicatedState state,
            MemberLifecycle lifecycle,
            HostThreads threads,
            FirstElectionTimeout firstElections,
            RaftObserver observer) {
        this.firstElections = firstElections;
        this.id = id;
        this.self = self;
        this.state = state;
        this.lifecycle = lifecycle;
        this.threads = threads;
        this.observer = observer;
        this.announcements = new BackgroundTask("reporting the leader of group " + id, this::announce);
    }

    Leadership current() {
        RaftServer.Division open = lifecycle.division();
        if (open == null) {
            return Leadership.UNKNOWN;
        }
        DivisionInfo info = open.getInfo();
        while (true) {
            long term = info.getCurrentTerm();
            Leadership seen = leadershipIn(info, term);
            // Role, leader and term are read separately, so they are consistent only if the term has not changed.
            if (term == info.getCurrentTerm()) {
                return seen;
            }
        }
    }

    private Leadership leadershipIn(DivisionInfo info, long term) {
        if (lifecycle.isStopped() || !info.isAlive()) {
            return new Leadership(Leadership.Role.STOPPED, term, Optional.empty(), false);
        }
        RaftPeerRole role = info.getCurrentRole();
        if (role == RaftPeerRole.LEADER) {
            return new Leadership(Leadership.Role.LEADER, term, Optional.of(self), readyTerm == term);
        }
        if (role == RaftPeerRole.CANDIDATE) {
            return new Leadership(Leadership.Role.CANDIDATE, term, Optional.empty(), false);
        }
        RaftPeerId known = info.getLeaderId();
        Optional<PeerId> leader = announced.leader();
        if (known == null || leader.isEmpty() || !leader.get().value().equals(known.toString())) {
            leader = Optional.ofNullable(known).map(peer -> new PeerId(peer.toString()));
        }
        return new Leadership(Leadership.Role.FOLLOWER, term, leader, false);
    }

    /** Returns the error for a request that needs the leader. */
    NotLeader notLeader() {
        Leadership now = current();
        return RatisErrors.notLeaderOf(id, now.term(), now.leader().filter(leader -> !leader.equals(self)));
    }

    /** Counts the member among those that wait for their first leader, until it has seen one or has stopped. */
    void beginFirstWait() {
        firstElections.add(id);
        awaitsFirstLeader.set(true);
    }

    void endFirstWait() {
        if (awaitsFirstLeader.get() && awaitsFirstLeader.compareAndSet(true, false)) {
            firstElections.remove(id);
        }
    }

    /** Returns whether the last {@link #poll}, on this thread, found no leader or a change. */
    boolean isUnsettled() {
        return !settled;
    }

    /** Checks for the changes that Ratis does not report, such as a lost leader. */
    void poll() {
        Leadership now = current();
        if (now.leader().isPresent() || lifecycle.isStopped()) {
            endFirstWait();
        }
        settled = now.leader().isPresent() && now.equals(announced);
        if (!now.equals(announced)) {
            mayHaveChanged();
        }
    }

    /** Marks a leader as ready when it applies the first entry of its term. */
    void applied(LogPosition position) {
        if (position.term() != readyTerm) {
            DivisionInfo info = lifecycle.requireDivision().getInfo();
            if (info.isLeader() && info.getCurrentTerm() == position.term()) {
                readyTerm = position.term();
                mayHaveChanged();
            }
        }
    }

    /** Queues a notification, which is skipped if nothing has changed. */
    void mayHaveChanged() {
        announcements.queue(threads.notifications());
    }

    private void announce() {
        Leadership now = current();
        Leadership before = announced;
        if (now.equals(before)) {
            return;
        }
        announced = now;
        observer.leadershipChanged(before, now);
        // The steps of an election are of no interest, and a broker can have thousands at once.
        boolean isStep = before.leader().isEmpty()
                && now.role() != Leadership.Role.STOPPED
                && (now.leader().isEmpty() || (now.isLeader() && !now.ready()));
        LOG.atLevel(isStep ? Level.DEBUG : Level.INFO)
                .log(
                        "leadership group={} role={} term={} leader={} ready={}",
                        id,
                        now.role(),
                        now.term(),
                        now.leader().map(PeerId::value).orElse("none"),
                        now.ready());
        state.leadershipChanged(now);
    }
}

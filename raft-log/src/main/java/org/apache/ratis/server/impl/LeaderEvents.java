package org.apache.ratis.server.impl;

import io.flotilla.raftlog.background.SerialTaskExecutor.SerialTask;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.Timestamp;

/**
 * Processes a leader's events as a serial task on the shared pool: advancing the commit index, promoting learners that
 * have caught up, and stepping down. After an election timeout without events, it checks that a quorum still responds
 * (Raft dissertation, §6.2). It replaces Ratis's {@code LeaderStateImpl.EventProcessor} thread.
 *
 * <p>That check stops until the next event while the heartbeats between hosts monitor a quorum.
 *
 * <p>Threading: thread-safe; events run under the member's lock.
 */
final class LeaderEvents {
    private static final Field EVENT_QUEUE = RatisInternals.field(LeaderStateImpl.class, "eventQueue");
    private static final Field QUEUE = RatisInternals.field(EVENT_QUEUE.getType(), "queue");
    private static final Field UPDATE_COMMIT = RatisInternals.field(LeaderStateImpl.class, "updateCommitEvent");
    private static final Field CHECK_STAGING = RatisInternals.field(LeaderStateImpl.class, "checkStagingEvent");

    /** Ratis queues at most one event of each kind. */
    private static final int KINDS = 3;

    private final LeaderStateImpl leader;
    private final RaftServerImpl member;
    private final HostProperties host;
    private final SerialTask serialTask;
    private final SerialTask watch;
    private final Queue<LeaderStateImpl.StateUpdateEvent> events = new Events();
    private final Hibernation hibernation = new Hibernation();
    private volatile Timestamp lastEvent = Timestamp.currentTime();

    /** Ratis calls this under the member's lock, and starts the leadership before it releases the lock. */
    LeaderEvents(LeaderStateImpl leader, String name, RaftServerImpl member) {
        this.leader = leader;
        this.member = member;
        this.host = HostProperties.of(member.getRaftServer());
        this.serialTask = host.seat(member, this::processEvents);
        this.watch = host.seat(member, this::checkIdle);
        RatisInternals.write(QUEUE, RatisInternals.read(EVENT_QUEUE, leader), events);
    }

    /** Replaces Ratis's blocking queue, and schedules the task instead of waking a thread. */
    private final class Events extends ArrayBlockingQueue<LeaderStateImpl.StateUpdateEvent> {
        Events() {
            super(KINDS);
        }

        @Override
        public void put(LeaderStateImpl.StateUpdateEvent event) {
            if (event.equals(RatisInternals.read(UPDATE_COMMIT, leader)) && !mayCommit()) {
                onActivity();
                return;
            }
            add(event);
            serialTask.schedule();
        }
    }

    /**
     * Returns false if Ratis's commit rule would find nothing to commit, as after the leader's own sync or the slower
     * follower's response. Each index is raised before its event, so the last event sees them all.
     */
    private boolean mayCommit() {
        long committed = member.getState().getLog().getLastCommittedIndex();
        return member.getState().getLog().getFlushIndex() > committed
                && (leader.getLogAppenders()
                                .anyMatch(appender -> appender.getFollower().getMatchIndex() > committed)
                        || member.getRaftConf().hasMajority(List.of(), member.getId()));
    }

    void start() {
        host.schedule(watch::schedule, member.getMaxTimeoutMs());
    }

    private void processEvents() {
        synchronized (member) {
            for (int i = 0; i < KINDS && !events.isEmpty() && leader.isRunning(); i++) {
                events.remove().execute();
            }
        }
        onActivity();
    }

    private void onActivity() {
        lastEvent = Timestamp.currentTime();
        if (hibernation.end()) {
            start();
        }
    }

    private void checkIdle() {
        long leftMillis = member.getMaxTimeoutMs() - lastEvent.elapsedTimeMs();
        if (leftMillis <= 0) {
            checkFollowers();
        }
        if (leader.isRunning() && !hibernation.beginIf(() -> leftMillis <= 0 && hasMonitoredQuorum())) {
            host.schedule(watch::schedule, leftMillis > 0 ? leftMillis : member.getMaxTimeoutMs());
        }
    }

    private boolean hasMonitoredQuorum() {
        List<RaftPeerId> monitored = leader.getLogAppenders()
                .filter(appender -> appender instanceof MonitoredAppender one && one.isMonitored())
                .map(LogAppender::getFollowerId)
                .toList();
        return !leader.inStagingState() && member.getRaftConf().hasMajority(monitored, member.getId());
    }

    private void checkFollowers() {
        synchronized (member) {
            if (leader.isRunning() && leader.inStagingState()) {
                ((LeaderStateImpl.StateUpdateEvent) RatisInternals.read(CHECK_STAGING, leader)).execute();
            } else if (leader.isRunning()) {
                leader.checkLeadership();
            }
        }
    }
}

package io.flotilla.raftlog.raft.ratis.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.RaftSettings.Elections;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the election timeout (Raft dissertation, §3.4) of members that have not seen a leader yet. It is short, so
 * that a new group is available at once, unless more than {@link Elections#FIRST_TIMEOUT_GROUPS_MAX} members are
 * waiting. Most of their elections could not be won yet, because the other hosts have not created their members or
 * their leaders have not sent a heartbeat, and the load of the elections would delay both.
 *
 * <p>Threading: thread-safe.
 */
public final class FirstElectionTimeout {
    private static final Logger LOG = LoggerFactory.getLogger(FirstElectionTimeout.class);

    private final Elections elections;
    private final BiConsumer<Duration, Duration> timeouts;

    @GuardedBy("this")
    private final Set<GroupId> waiting = new HashSet<>();

    @GuardedBy("this")
    private boolean usesNormalTimeout;

    /** @param timeouts receives the range from which members without a first leader draw their next timeout */
    public FirstElectionTimeout(Elections elections, BiConsumer<Duration, Duration> timeouts) {
        this.elections = elections;
        this.timeouts = timeouts;
    }

    /** Counts a member that is open, or about to be opened, and has not seen a leader. May be called twice. */
    public synchronized void add(GroupId group) {
        waiting.add(group);
        update();
    }

    /** Reports that a member has seen a leader, has stopped, or did not open. */
    public synchronized void remove(GroupId group) {
        waiting.remove(group);
        update();
    }

    @GuardedBy("this")
    private void update() {
        boolean many = waiting.size() > Elections.FIRST_TIMEOUT_GROUPS_MAX;
        if (many == usesNormalTimeout) {
            return;
        }
        usesNormalTimeout = many;
        LOG.debug("first election timeouts extended={} waiting={}", many, waiting.size());
        if (many) {
            timeouts.accept(elections.timeoutMin(), elections.timeoutMax());
        } else {
            timeouts.accept(elections.firstTimeoutMin(), elections.firstTimeoutMax());
        }
    }
}

package io.flotilla.raftlog.raft.ratis.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.raft.RaftSettings.Elections;
import java.time.Duration;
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
    private int opening;

    @GuardedBy("this")
    private int waiting;

    @GuardedBy("this")
    private boolean usesNormalTimeout;

    /** @param timeouts receives the range from which members without a first leader draw their next timeout */
    public FirstElectionTimeout(Elections elections, BiConsumer<Duration, Duration> timeouts) {
        this.elections = elections;
        this.timeouts = timeouts;
    }

    /** Reports that members are about to be opened. {@link #opened} must be called for each. */
    public synchronized void opening(int members) {
        opening += members;
        update();
    }

    /** Reports that one of them was opened or failed to open. */
    public synchronized void opened(boolean waits) {
        opening--;
        if (waits) {
            waiting++;
        }
        update();
    }

    /** Sets the number of open members without a first leader, replacing the running count. */
    public synchronized void waiting(int members) {
        waiting = members;
        update();
    }

    @GuardedBy("this")
    private void update() {
        boolean many = opening + waiting > Elections.FIRST_TIMEOUT_GROUPS_MAX;
        if (many == usesNormalTimeout) {
            return;
        }
        usesNormalTimeout = many;
        LOG.debug("first elections patient={} opening={} waiting={}", many, opening, waiting);
        if (many) {
            timeouts.accept(elections.timeoutMin(), elections.timeoutMax());
        } else {
            timeouts.accept(elections.firstTimeoutMin(), elections.firstTimeoutMax());
        }
    }
}

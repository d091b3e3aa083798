package io.flotilla.raftlog.raft.ratis.liveness;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.util.Timestamp;

/**
 * The groups that this host lists in its heartbeats to one peer, and whether that peer responds. Messages may be lost,
 * duplicated or reordered: a list is repeated until it is acknowledged, and a rejection until the list changes.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
public final class FollowerHost {
    private final AtomicReference<Timestamp> lastResponse = new AtomicReference<>(Timestamp.currentTime());

    @GuardedBy("this")
    private final Map<UUID, Listing> listed = new HashMap<>();

    /** In the order of their versions. */
    @GuardedBy("this")
    private final Set<Listing> unconfirmed = new LinkedHashSet<>();

    /** The version of the list that was sent last. */
    @GuardedBy("this")
    private long version;

    @GuardedBy("this")
    private long acknowledged;

    @GuardedBy("this")
    private boolean changed = true;

    @GuardedBy("this")
    private boolean listWanted;

    private volatile boolean silent;

    /** @param firstVersion random, so that the lists of an earlier process have other versions; 0 or more */
    public FollowerHost(long firstVersion) {
        this.version = firstVersion;
        this.acknowledged = firstVersion;
    }

    /** The leader's appender for this peer in one group. No method may block. */
    public interface Appender {
        /** The peer's member does not follow this leader, so it needs the group's own heartbeats again. */
        void rejected();

        /** The peer has stopped responding, so the leader must check its quorum. */
        void silent();
    }

    /** One group in the list. */
    public final class Listing {
        private final UUID group;
        private final long term;
        private final long firstVersion;
        private final Appender appender;
        private volatile boolean confirmed;

        private Listing(UUID group, long term, long firstVersion, Appender appender) {
            this.group = group;
            this.term = term;
            this.firstVersion = firstVersion;
            this.appender = appender;
        }

        /** Returns whether the peer has accepted the group, which is still listed. */
        public boolean isConfirmed() {
            return confirmed;
        }

        /** Removes the group from the list. May be called twice. */
        public void remove() {
            synchronized (FollowerHost.this) {
                confirmed = false;
                unconfirmed.remove(this);
                changed |= listed.remove(group, this);
            }
        }
    }

    /** Lists a group, in place of its listing from an earlier term. Returns empty if the list is full or has a later term. */
    public synchronized Optional<Listing> list(UUID group, long term, Appender appender) {
        Listing former = listed.get(group);
        if (former == null ? listed.size() >= HostHeartbeat.GROUPS_MAX : former.term > term) {
            return Optional.empty();
        }
        if (former != null) {
            former.remove();
        }
        Listing listing = new Listing(group, term, version + 1, appender);
        listed.put(group, listing);
        unconfirmed.add(listing);
        changed = true;
        return Optional.of(listing);
    }

    /** Returns the next heartbeat to send. */
    public synchronized HostHeartbeat nextHeartbeat() {
        if (changed) {
            changed = false;
            version++;
        }
        if (acknowledged == version && !listWanted) {
            return new HostHeartbeat(version, Optional.empty());
        }
        Map<UUID, Long> terms = new HashMap<>();
        listed.forEach((group, listing) -> terms.put(group, listing.term));
        return new HostHeartbeat(version, Optional.of(terms));
    }

    /** Repeats the list, because the peer may have restarted. */
    public synchronized void connected() {
        listWanted = true;
    }

    /** Ends the grace period, because the peer's process may have died. */
    public synchronized void disconnected() {
        Timestamp now = Timestamp.currentTime();
        if (requireNonNull(lastResponse.get()).compareTo(now) > 0) {
            lastResponse.set(now);
        }
    }

    /** As {@link HostHeartbeat#graceMillis}. */
    public synchronized long graceMillis() {
        return HostHeartbeat.graceMillis(listed.size());
    }

    public synchronized void onReply(HostHeartbeat.Reply reply) {
        listWanted = reply.version() < acknowledged || reply.version() > version;
        if (listWanted) {
            return;
        }
        acknowledged = reply.version();
        lastResponse.set(Timestamp.currentTime().addTimeMs(graceMillis()));
        silent = false;
        for (UUID group : reply.rejected()) {
            Listing listing = listed.get(group);
            if (listing != null && listing.firstVersion <= acknowledged) {
                listing.remove();
                listing.appender.rejected();
            }
        }
        for (Iterator<Listing> oldestFirst = unconfirmed.iterator(); oldestFirst.hasNext(); ) {
            Listing listing = oldestFirst.next();
            if (listing.firstVersion > acknowledged) {
                break;
            }
            listing.confirmed = true;
            oldestFirst.remove();
        }
    }

    /** Notifies the listed appenders, once, if the peer has not responded for so long. Call it periodically. */
    public synchronized void checkSilence(long silenceMillis) {
        if (!silent && requireNonNull(lastResponse.get()).elapsedTimeMs() >= silenceMillis) {
            silent = true;
            listed.values().forEach(listing -> listing.appender.silent());
        }
    }

    public boolean isSilent() {
        return silent;
    }

    /** Returns the holder of the time of the peer's last response plus its grace period, which the followers of confirmed groups share. The time can be in the future. */
    public AtomicReference<Timestamp> lastResponse() {
        return lastResponse;
    }
}

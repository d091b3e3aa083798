package io.flotilla.raftlog.raft.ratis.liveness;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Receives the heartbeats of the hosts that lead this host's members, and tracks which followers each of them lists. A
 * follower wakes when it is removed from the list, and when the heartbeats stop.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
public final class LeaderHosts {
    @GuardedBy("this")
    private final Map<UUID, Registration> followers = new HashMap<>();

    @GuardedBy("this")
    private final Map<RaftPeerId, Host> hosts = new HashMap<>();

    /** A local member while it is a follower. No method may block. */
    public interface Follower {
        boolean follows(RaftPeerId leader, long term);

        /** Restarts the election timer if it is stopped. */
        void wake();
    }

    /** The list of one peer. Guarded by the enclosing instance, except for the volatile fields. */
    private static final class Host {
        final RaftPeerId id;
        final Map<UUID, Registration> listed = new HashMap<>();
        final Set<UUID> rejected = new HashSet<>();
        long version = HostHeartbeat.Reply.UNKNOWN;

        /** Includes the grace period, so it can be in the future. */
        volatile Timestamp lastHeartbeat = Timestamp.currentTime();

        volatile boolean silent;

        Host(RaftPeerId id) {
            this.id = id;
        }

        Timestamp lastHeartbeatUntilNow() {
            Timestamp now = Timestamp.currentTime();
            return lastHeartbeat.compareTo(now) > 0 ? now : lastHeartbeat;
        }
    }

    private record Listing(Host host, long term) {}

    /** One follower, which its leader may list. */
    public final class Registration {
        private final UUID group;
        private final Follower follower;
        private volatile @Nullable Listing listing;
        private volatile @Nullable Timestamp lastListed;

        private Registration(UUID group, Follower follower) {
            this.group = group;
            this.follower = follower;
        }

        /** Returns whether the election timer may stop. If so, the follower is woken when that changes. */
        public boolean mayHibernate() {
            Listing now = listing;
            return now != null && !now.host.silent && isCurrent(now);
        }

        /** Returns the later of a time and that of the last heartbeat that listed this follower, plus its grace period. */
        public Timestamp latest(Timestamp other) {
            Listing now = listing;
            Timestamp heartbeat = now != null && isCurrent(now) ? now.host.lastHeartbeat : lastListed;
            return heartbeat == null ? other : Timestamp.latest(heartbeat, other);
        }

        /** Rejects the listing if the follower has another leader or term by now. */
        public void leaderMayHaveChanged() {
            Listing now = listing;
            if (now != null && !isCurrent(now)) {
                synchronized (LeaderHosts.this) {
                    if (now.equals(listing)) {
                        reject();
                    }
                }
            }
        }

        /** Reports that the member is no longer a follower. */
        public void close() {
            synchronized (LeaderHosts.this) {
                followers.remove(group, this);
                reject();
            }
        }

        private boolean isCurrent(Listing candidate) {
            return follower.follows(candidate.host.id, candidate.term);
        }

        private void reject() {
            Listing former = listing;
            if (former != null) {
                former.host.rejected.add(group);
                unlist(former.host);
            }
        }

        private void unlist(Host host) {
            host.listed.remove(group);
            lastListed = host.lastHeartbeatUntilNow();
            listing = null;
            follower.wake();
        }
    }

    /** Registers a member that has become a follower. The caller closes the result. */
    public synchronized Registration register(UUID group, Follower follower) {
        Registration registration = new Registration(group, follower);
        followers.put(group, registration);
        return registration;
    }

    public synchronized HostHeartbeat.Reply onHeartbeat(RaftPeerId from, HostHeartbeat heartbeat) {
        Host host = hosts.computeIfAbsent(from, Host::new);
        if (heartbeat.version() != host.version && heartbeat.terms().isPresent()) {
            host.version = heartbeat.version();
            replaceList(host, heartbeat.terms().get());
        }
        if (heartbeat.version() != host.version) {
            return new HostHeartbeat.Reply(HostHeartbeat.Reply.UNKNOWN, Set.of());
        }
        host.lastHeartbeat = Timestamp.currentTime().addTimeMs(graceMillis(from));
        host.silent = false;
        return new HostHeartbeat.Reply(host.version, Set.copyOf(host.rejected));
    }

    @GuardedBy("this")
    private void replaceList(Host host, Map<UUID, Long> terms) {
        for (Registration registration : List.copyOf(host.listed.values())) {
            Long term = terms.get(registration.group);
            if (term == null || term != requireNonNull(registration.listing).term) {
                registration.unlist(host);
            }
        }
        host.rejected.clear();
        for (Map.Entry<UUID, Long> group : terms.entrySet()) {
            if (!host.listed.containsKey(group.getKey())) {
                list(group.getKey(), new Listing(host, group.getValue()));
            }
        }
    }

    @GuardedBy("this")
    private void list(UUID group, Listing listing) {
        Registration registration = followers.get(group);
        if (registration == null || !registration.isCurrent(listing)) {
            listing.host.rejected.add(group);
            return;
        }
        registration.reject(); // the listing of a former leader
        registration.listing = listing;
        listing.host.listed.put(group, registration);
    }

    /** As {@link HostHeartbeat#graceMillis}. */
    public synchronized long graceMillis(RaftPeerId leader) {
        Host host = hosts.get(leader);
        return host == null ? 0 : HostHeartbeat.graceMillis(host.listed.size());
    }

    /** Ends the grace period of a host, because its process may have died. */
    public synchronized void disconnected(RaftPeerId leader) {
        Host host = hosts.get(leader);
        if (host != null) {
            host.lastHeartbeat = host.lastHeartbeatUntilNow();
        }
    }

    /** Wakes the followers of the hosts that have sent no heartbeat for so long. Call it periodically. */
    public synchronized void checkSilence(long silenceMillis) {
        for (Host host : hosts.values()) {
            if (!host.silent && host.lastHeartbeat.elapsedTimeMs() >= silenceMillis) {
                host.silent = true;
                host.listed.values().forEach(registration -> registration.follower.wake());
            }
        }
        hosts.values().removeIf(host -> host.silent && host.listed.isEmpty());
    }
}

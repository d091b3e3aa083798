package io.flotilla.broker.group;

import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.Groups;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the session and revocation timeouts of group members. A member seen for the first time gets its full timeout, so a new
 * coordinator removes nobody whose heartbeats it could not have received.
 *
 * <p>Deterministic: the caller passes the time, in milliseconds of a monotonic clock. Threading: not thread-safe; its owner holds
 * a lock.
 */
final class MemberTimeouts {
    private static final double MILLIS_PER_SECOND = 1_000;

    private Map<MemberKey, Times> times = new HashMap<>();

    /** A member that has timed out. */
    record Overdue(MemberKey member, String reason) {}

    private static final class Times {
        boolean heard;
        long lastHeartbeatMillis;
        long revokingSinceMillis;

        /** The first assignment version without the partitions being revoked; 0 if there are none. */
        int revokingVersion;

        Times(long nowMillis) {
            lastHeartbeatMillis = nowMillis;
        }
    }

    /** Forgets all members. */
    void reset() {
        times = new HashMap<>();
    }

    /** Records a heartbeat. */
    void heartbeat(MemberKey member, long nowMillis) {
        Times its = times.computeIfAbsent(member, key -> new Times(nowMillis));
        its.heard = true;
        its.lastHeartbeatMillis = nowMillis;
    }

    /** Returns the time since a member's last heartbeat; empty if there was none. */
    OptionalLong silentMillis(MemberKey member, long nowMillis) {
        Times its = times.get(member);
        return its == null || !its.heard ? OptionalLong.empty() : OptionalLong.of(nowMillis - its.lastHeartbeatMillis);
    }

    /** Returns the time that a member has left to acknowledge a revocation; empty if none is pending. */
    OptionalLong revocationLeftMillis(MemberKey key, GroupMember member, long nowMillis) {
        if (member.revoking().isEmpty()) {
            return OptionalLong.empty();
        }
        Times its = times.computeIfAbsent(key, unseen -> new Times(nowMillis));
        watchRevocation(its, member, nowMillis);
        long left = its.revokingSinceMillis + member.info().revocationTimeoutMillis() - nowMillis;
        return OptionalLong.of(Math.max(0, left));
    }

    /** Returns the members that have timed out, and forgets those that have left. */
    List<Overdue> overdue(Groups groups, long nowMillis) {
        Map<MemberKey, Times> kept = new HashMap<>();
        List<Overdue> overdue = new ArrayList<>();
        for (GroupEntry entry : groups.all()) {
            for (GroupMember member : entry.group().members().values()) {
                MemberKey key = new MemberKey(entry.name(), member.id());
                @Nullable Times known = times.get(key);
                Times its = known == null ? new Times(nowMillis) : known;
                kept.put(key, its);
                if (entry.classic().isPresent()) { // the classic group must rebalance to remove it
                    continue;
                }
                watchRevocation(its, member, nowMillis);
                reason(its, member, nowMillis).ifPresent(why -> overdue.add(new Overdue(key, why)));
            }
        }
        times = kept;
        return overdue;
    }

    private static void watchRevocation(Times its, GroupMember member, long nowMillis) {
        int oldest = member.revoking().values().stream()
                .mapToInt(GroupMember.Revocation::version)
                .min()
                .orElse(0);
        if (oldest != its.revokingVersion) {
            its.revokingVersion = oldest;
            its.revokingSinceMillis = nowMillis;
        }
    }

    private static Optional<String> reason(Times its, GroupMember member, long nowMillis) {
        long silent = nowMillis - its.lastHeartbeatMillis;
        if (silent >= member.info().sessionTimeoutMillis()) {
            return Optional.of(member.id() + (member.away() ? " has been away for " : " has been silent for ")
                    + seconds(silent) + " s");
        }
        long revoking = nowMillis - its.revokingSinceMillis;
        if (its.revokingVersion != 0 && revoking >= member.info().revocationTimeoutMillis()) {
            return Optional.of(member.id() + " has not given up "
                    + member.revoking().size() + " partitions within " + seconds(revoking) + " s");
        }
        return Optional.empty();
    }

    private static double seconds(long millis) {
        return millis / MILLIS_PER_SECOND;
    }
}

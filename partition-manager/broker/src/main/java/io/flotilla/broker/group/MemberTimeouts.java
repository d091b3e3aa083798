package io.flotilla.broker.group;

import io.flotilla.broker.group.upkeep.Deadlines;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.Groups;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Tracks the session and revocation timeouts of group members. A member seen for the first time gets its full timeout, so a new
 * coordinator removes nobody whose heartbeats it could not have received. A member is checked only when its group has changed or one
 * of its timeouts may have passed.
 *
 * <p>Deterministic: the caller passes the time, in milliseconds of a monotonic clock. Threading: not thread-safe; its owner holds
 * a lock.
 */
final class MemberTimeouts {
    private static final double MILLIS_PER_SECOND = 1_000;

    /** The pending step of a member that has none. */
    private static final int NO_STEP = 0;

    private final Map<MemberKey, Times> times = new HashMap<>();
    private final Deadlines<MemberKey> checks = new Deadlines<>();
    private Groups seen = Groups.NONE;

    /** A member that has timed out. */
    record Overdue(MemberKey member, String reason) {}

    private static final class Times {
        boolean heard;
        long lastHeartbeatMillis;
        OptionalInt sentEpoch = OptionalInt.empty();

        /** Identifies the revocation or the rejoin that the group waits for. */
        int pendingStep = NO_STEP;

        long pendingSinceMillis;

        Times(long nowMillis) {
            lastHeartbeatMillis = nowMillis;
        }
    }

    /** Forgets all members. */
    void reset() {
        times.clear();
        checks.clear();
        seen = Groups.NONE;
    }

    private Times timesOf(MemberKey member, long nowMillis) {
        return times.computeIfAbsent(member, key -> {
            checks.schedule(key, nowMillis);
            return new Times(nowMillis);
        });
    }

    /** Records a heartbeat. */
    void heartbeat(MemberKey member, long nowMillis) {
        Times its = timesOf(member, nowMillis);
        its.heard = true;
        its.lastHeartbeatMillis = nowMillis;
    }

    /** Records the epoch in a heartbeat response. */
    void sent(MemberKey member, int epoch, long nowMillis) {
        timesOf(member, nowMillis).sentEpoch = OptionalInt.of(epoch);
    }

    OptionalInt sentEpoch(MemberKey member) {
        Times its = times.get(member);
        return its == null ? OptionalInt.empty() : its.sentEpoch;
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
        Times its = timesOf(key, nowMillis);
        watch(its, oldestRevocation(member), nowMillis);
        long left = its.pendingSinceMillis + member.info().revocationTimeoutMillis() - nowMillis;
        return OptionalLong.of(Math.max(0, left));
    }

    /** Returns the members that have timed out, and forgets those that have left. */
    List<Overdue> overdue(Groups groups, long nowMillis) {
        groups.changedSince(seen).forEach(name -> follow(name, seen.group(name), groups.group(name), nowMillis));
        seen = groups;
        List<Overdue> overdue = new ArrayList<>();
        for (MemberKey key : checks.takeDue(nowMillis)) {
            Optional<GroupEntry> entry = groups.group(key.group());
            Optional<GroupMember> member = entry.flatMap(known -> known.group().member(key.memberId()));
            if (member.isEmpty()) {
                times.remove(key);
            } else if (entry.orElseThrow().isServerAssigned()) { // a classic group removes its members itself
                check(key, entry.orElseThrow().group(), member.get(), nowMillis)
                        .ifPresent(why -> overdue.add(new Overdue(key, why)));
            }
        }
        return overdue;
    }

    @SuppressWarnings("ReferenceEquality") // a commit leaves the members as they are
    private void follow(String group, Optional<GroupEntry> before, Optional<GroupEntry> after, long nowMillis) {
        if (before.isPresent()
                && after.isPresent()
                && before.get().group() == after.get().group()) {
            return;
        }
        // A classic member sends no heartbeats while it waits in a rebalance, so an upgrade restarts its session.
        boolean upgraded = before.filter(GroupEntry::isClassic).isPresent()
                && after.filter(GroupEntry::isServerAssigned).isPresent();
        Stream.concat(before.stream(), after.stream())
                .flatMap(entry -> entry.group().members().keySet().stream())
                .map(id -> new MemberKey(group, id))
                .forEach(key -> {
                    checks.schedule(key, nowMillis);
                    if (upgraded) {
                        times.remove(key);
                    }
                });
    }

    /** Returns why the member has timed out, if it has, and schedules its next check. */
    private Optional<String> check(MemberKey key, ConsumerGroup group, GroupMember member, long nowMillis) {
        Times its = times.computeIfAbsent(key, unseen -> new Times(nowMillis));
        boolean rejoins = member.info().isClassic() && member.revoking().isEmpty() && group.awaitsRejoin(member);
        watch(its, rejoins ? -1 - member.epoch() - member.version() : oldestRevocation(member), nowMillis);
        long sessionEndMillis = its.lastHeartbeatMillis + member.info().sessionTimeoutMillis();
        long stepEndMillis = its.pendingStep == NO_STEP
                ? Long.MAX_VALUE
                : its.pendingSinceMillis + member.info().revocationTimeoutMillis();
        checks.schedule(key, Math.min(sessionEndMillis, stepEndMillis));
        if (nowMillis >= sessionEndMillis) {
            return Optional.of(member.id() + (member.away() ? " has been away for " : " has sent no heartbeat for ")
                    + seconds(nowMillis - its.lastHeartbeatMillis) + " s");
        }
        if (nowMillis >= stepEndMillis) {
            String step = rejoins ? "rejoined" : "released " + member.revoking().size() + " partitions";
            return Optional.of(
                    member.id() + " has not " + step + " within " + seconds(nowMillis - its.pendingSinceMillis) + " s");
        }
        return Optional.empty();
    }

    /** Returns the first assignment version without the partitions being revoked. */
    private static int oldestRevocation(GroupMember member) {
        return member.revoking().values().stream()
                .mapToInt(GroupMember.Revocation::version)
                .min()
                .orElse(NO_STEP);
    }

    private static void watch(Times its, int pendingStep, long nowMillis) {
        if (pendingStep != its.pendingStep) {
            its.pendingStep = pendingStep;
            its.pendingSinceMillis = nowMillis;
        }
    }

    private static double seconds(long millis) {
        return millis / MILLIS_PER_SECOND;
    }
}

package io.flotilla.broker.kafka.group.consumer;

import io.flotilla.broker.group.subscription.Subscription;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks which partitions a member was sent and may therefore own. Rebalances happen between its heartbeats, so it can lose a
 * partition that it never learned of. Nobody waits for it to release that one.
 *
 * <p>Pure. A member receives each response before it sends the next heartbeat, or else sends a complete one.
 *
 * @param subscription its current subscription
 * @param matched the {@link TopicNamesVersion} at which its pattern was last matched
 * @param reportedEpoch the epoch in its last heartbeat
 * @param epoch the epoch in the last response
 * @param assigned the partitions in the last response
 * @param mayOwn all partitions that it may be reading
 */
record MemberState(
        Subscription subscription,
        long matched,
        int reportedEpoch,
        int epoch,
        Set<PartitionId> assigned,
        Set<PartitionId> mayOwn) {
    private static final int NEVER = -1;

    MemberState {
        assigned = Set.copyOf(assigned);
        mayOwn = Set.copyOf(mayOwn);
    }

    /** Returns the state of a member that owns nothing. */
    static MemberState joining(Subscription subscription) {
        return new MemberState(subscription, NEVER, 0, 0, Set.of(), Set.of());
    }

    /** Returns the state of a member that comes from another coordinator. Only its heartbeat is known. */
    static MemberState returning(Subscription subscription, int epoch) {
        return new MemberState(subscription, NEVER, epoch, NEVER, Set.of(), Set.of());
    }

    /**
     * Returns whether the heartbeat's epoch is valid. The previous epoch is valid too, since a response may have been lost,
     * provided that the member owns only its own partitions.
     */
    boolean acceptsEpoch(Heartbeat heartbeat, GroupMember now) {
        boolean ownOnly = heartbeat
                .owned()
                .filter(reads -> reads.stream().allMatch(now::holds))
                .isPresent();
        return heartbeat.epoch() <= now.epoch()
                && (heartbeat.epoch() == epoch || (heartbeat.epoch() == reportedEpoch && ownOnly));
    }

    /** Returns the state after a heartbeat. A member that has yet to apply its last assignment will own those partitions soon. */
    MemberState after(Heartbeat heartbeat) {
        Set<PartitionId> mayRead = heartbeat
                .owned()
                .map(reads -> {
                    Set<PartitionId> all = new HashSet<>(reads);
                    if (!heartbeat.complete()) {
                        all.addAll(assigned);
                    }
                    return all;
                })
                .orElse(new HashSet<>(mayOwn));
        return new MemberState(
                heartbeat.subscription(subscription), matched, heartbeat.epoch(), epoch, assigned, mayRead);
    }

    /** Returns the assignment version up to which the member has released its revoked partitions. */
    int releasedVersion(GroupMember now) {
        return now.revoking().entrySet().stream()
                .filter(revocation -> mayOwn.contains(revocation.getKey()))
                .mapToInt(revocation -> revocation.getValue().version() - 1)
                .min()
                .orElse(now.version());
    }

    /** Returns the state after the member was sent its assignment. */
    MemberState after(GroupMember now, long topicNamesVersion) {
        Set<PartitionId> mayRead = new HashSet<>(mayOwn);
        mayRead.addAll(now.owned().keySet());
        return new MemberState(
                subscription,
                topicNamesVersion,
                reportedEpoch,
                now.epoch(),
                now.owned().keySet(),
                mayRead);
    }
}

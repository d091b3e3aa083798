package io.flotilla.metadata.group;

import io.flotilla.raftlog.partition.PartitionId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * Decides which committed offsets have expired, from feature level 5 on. An offset of a Kafka client expires by itself,
 * unless a member subscribes to its topic. Other offsets expire together, when their group has had no member and no
 * commit for the retention period.
 *
 * @param retentionMillis the broker's retention period; 0 if offsets never expire
 * @param nowMillis the cluster time, in milliseconds since the epoch
 * @param topicNames returns the name of a topic that has not been deleted
 */
public record OffsetExpiry(long retentionMillis, long nowMillis, Function<UUID, Optional<String>> topicNames) {
    public Set<PartitionId> expiredIn(GroupEntry entry) {
        if (retentionMillis == 0 || entry.hasUnknownSubscriptions()) {
            return Set.of();
        }
        boolean idle = !entry.hasMembers() && nowMillis - entry.idleSinceMillis() > retentionMillis;
        Set<String> subscribed = entry.group().topics();
        Set<PartitionId> expired = new HashSet<>();
        entry.offsets().forEach((partition, offset) -> {
            boolean due = offset.retentionMillis().isEmpty() ? idle : isDue(entry, offset);
            if (due
                    && topicNames
                            .apply(partition.topicId())
                            .filter(subscribed::contains)
                            .isEmpty()) {
                expired.add(partition);
            }
        });
        return Set.copyOf(expired);
    }

    private boolean isDue(GroupEntry entry, CommittedOffset offset) {
        long ownMillis = offset.retentionMillis().orElseThrow();
        return ownMillis == CommittedOffset.BROKER_RETENTION
                ? nowMillis - Math.max(offset.atMillis(), entry.emptySinceMillis()) > retentionMillis
                : nowMillis - offset.atMillis() > ownMillis;
    }
}

package io.flotilla.broker.disk;

import io.flotilla.raftlog.partition.PartitionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The replicas that run although free space is critical, because their partitions could not commit a trim without them. Together they
 * may grow by an eighth of the reserve; after that, each one that grows loses its exemption.
 *
 * <p>Threading: confined to the monitor's thread.
 */
final class PauseExemptions {
    private final long reserveBytes;
    private final Predicate<PartitionId> neededForQuorum;
    private final Map<PartitionId, Long> sizes = new HashMap<>();
    private final Set<PartitionId> revoked = new HashSet<>();
    private long grownBytes;

    PauseExemptions(long reserveBytes, Predicate<PartitionId> neededForQuorum) {
        this.reserveBytes = reserveBytes;
        this.neededForQuorum = neededForQuorum;
    }

    /** Records the size of an open replica, and returns whether it may stay open. */
    boolean mayStayOpen(PartitionId id, long sizeBytes, long freeBytes) {
        Long before = sizes.put(id, sizeBytes);
        if (before != null && sizeBytes > before) {
            grownBytes += sizeBytes - before;
            if (grownBytes > reserveBytes / 8) {
                revoke(id);
            }
        }
        return freeBytes >= reserveBytes / 16 && isExempt(id);
    }

    boolean mayReopen(PartitionId id, long freeBytes) {
        return freeBytes >= reserveBytes / 8 && isExempt(id);
    }

    private boolean isExempt(PartitionId id) {
        return !revoked.contains(id) && neededForQuorum.test(id);
    }

    void revoke(PartitionId id) {
        revoked.add(id);
    }

    /** Forgets the replicas that were deleted. */
    void retainOnly(Set<PartitionId> replicas) {
        sizes.keySet().retainAll(replicas);
        revoked.retainAll(replicas);
    }

    /** Reports that free space is not critical. */
    void reset() {
        retainOnly(Set.of());
        grownBytes = 0;
    }
}

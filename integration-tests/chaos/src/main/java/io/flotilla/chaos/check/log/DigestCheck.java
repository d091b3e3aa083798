package io.flotilla.chaos.check.log;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.FinalBounds;
import io.flotilla.chaos.history.Event.FinalRead;
import io.flotilla.chaos.history.Event.PhaseBegan;
import io.flotilla.chaos.history.Event.TopicUsed;
import io.flotilla.chaos.history.PartitionName;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks by digests that replicas with the same range of offsets store the same bytes (C16). Replicas with different
 * bounds, and those of a compacted topic, are compared only record by record, in {@link PartitionAudit}. A replica
 * whose files lack what its broker reported is a violation. A replica that was not read makes the result unknown.
 */
public final class DigestCheck implements Check {
    private final PartitionHistories partitionHistories;
    private final Violations violations;
    private boolean replicasWereRead;

    public DigestCheck(PartitionHistories partitionHistories, Violations violations) {
        this.partitionHistories = partitionHistories;
        this.violations = violations;
    }

    @Override
    public void accept(Event event) {
        replicasWereRead |= event instanceof PhaseBegan began && began.phase().equals(PhaseBegan.REPLICAS);
    }

    @Override
    public void end() {
        for (PartitionHistory partition : partitionHistories.all()) {
            Map<String, FinalBounds> byRange = new HashMap<>();
            partition.finalLogs.copies().forEach((node, finalLog) -> {
                FinalBounds bounds = finalLog.bounds;
                if (bounds != null && node != FinalRead.FROM_LEADER) {
                    check(partition, bounds, byRange);
                }
            });
        }
        if (replicasWereRead) {
            partitionHistories.topics().forEach(this::findMissing);
        }
    }

    private void check(PartitionHistory partition, FinalBounds bounds, Map<String, FinalBounds> byRange) {
        violations.checked(CheckId.C16);
        if (!bounds.digest().isEmpty()) {
            compare(partition, bounds, byRange);
        } else if (bounds.logEnd() > bounds.logStart()) {
            violations.add(
                    CheckId.C16,
                    -1,
                    partition.name,
                    -1,
                    0,
                    "the files of node " + bounds.node() + " cannot be read, which should have " + range(bounds));
        }
    }

    private void compare(PartitionHistory partition, FinalBounds bounds, Map<String, FinalBounds> byRange) {
        String range = range(bounds);
        FinalBounds other = byRange.putIfAbsent(range, bounds);
        if (other == null) {
            if (byRange.size() > 1) {
                violations.note(CheckId.C16, "replicas with other bounds");
            }
        } else if (partitionHistories.isCompacted(partition.name)) {
            // A replica may have stopped before it carried out the newest compaction.
            if (!other.digest().equals(bounds.digest())) {
                violations.note(CheckId.C16, "compacted replicas with other bytes");
            }
        } else if (!other.digest().equals(bounds.digest())) {
            violations.add(
                    CheckId.C16,
                    -1,
                    partition.name,
                    -1,
                    0,
                    range + " has digest " + other.digest() + " on node " + other.node() + " and " + bounds.digest()
                            + " on node " + bounds.node());
        }
    }

    private static String range(FinalBounds bounds) {
        return "[" + bounds.logStart() + ", " + bounds.logEnd() + ")";
    }

    private void findMissing(TopicUsed topic) {
        for (int partition = 0; partition < topic.partitions(); partition++) {
            PartitionName partitionName = new PartitionName(topic.topic(), partition);
            long read = partitionHistories.of(partitionName).finalLogs.copies().entrySet().stream()
                    .filter(copy -> copy.getKey() != FinalRead.FROM_LEADER
                            && copy.getValue().isComplete())
                    .count();
            if (read < topic.replicas()) {
                violations.unknown(
                        CheckId.C16,
                        "only " + read + " of " + topic.replicas() + " replicas of " + partitionName + " were read");
            }
        }
    }
}

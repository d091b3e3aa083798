package io.flotilla.chaos.check.log;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.check.core.FaultTimeline;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.BoundRead;
import io.flotilla.chaos.history.PartitionName;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that {@code retention.ms} removes no record too early, counted from the start of its send (C15). During a
 * clock jump a violation also counts for C19. Only the newest records are tracked, since early removal shows there.
 */
public final class RetentionCheck implements Check {
    private static final int YOUNGEST_MAX = 4_096;

    /** The last acknowledged records of one partition: offset, and when the send began. */
    private static final class RecentAcks {
        private final long retentionNanos;
        private final long[] offsets;
        private final long[] begun;
        private long count;

        private RecentAcks(long retentionNanos) {
            this.retentionNanos = retentionNanos;
            this.offsets = new long[retentionNanos > 0 ? YOUNGEST_MAX : 0];
            this.begun = new long[offsets.length];
        }
    }

    private final PartitionHistories partitionHistories;
    private final FaultTimeline faultTimeline;
    private final long slackNanos;
    private final Violations violations;
    private final Map<PartitionName, RecentAcks> byPartition = new HashMap<>();

    public RetentionCheck(
            PartitionHistories partitionHistories,
            FaultTimeline faultTimeline,
            CheckerSettings settings,
            Violations violations) {
        this.partitionHistories = partitionHistories;
        this.faultTimeline = faultTimeline;
        this.slackNanos = settings.retentionSlack().toNanos();
        this.violations = violations;
    }

    void acked(PartitionName partition, long offset, long invokedNanos) {
        RecentAcks recentAcks = byPartition.get(partition);
        if (recentAcks == null) {
            recentAcks = new RecentAcks(retentionNanos(partition));
            byPartition.put(partition, recentAcks);
        }
        if (recentAcks.retentionNanos > 0) {
            int slot = (int) (recentAcks.count++ % YOUNGEST_MAX);
            recentAcks.offsets[slot] = offset;
            recentAcks.begun[slot] = invokedNanos;
        }
    }

    @Override
    public void accept(Event event) {
        if (event instanceof BoundRead read && !read.end()) {
            RecentAcks recentAcks = byPartition.get(read.partition());
            if (recentAcks != null && recentAcks.retentionNanos > 0) {
                check(read, recentAcks);
            }
        }
    }

    private void check(BoundRead read, RecentAcks recentAcks) {
        long asked = partitionHistories.of(read.partition()).trimRequestedMax;
        long oldestKept = read.nanos() - recentAcks.retentionNanos + slackNanos;
        violations.checked(CheckId.C15);
        for (int i = 0; i < Math.min(recentAcks.count, YOUNGEST_MAX); i++) {
            long offset = recentAcks.offsets[i];
            if (offset < read.offset() && offset >= asked && recentAcks.begun[i] > oldestKept) {
                String text = String.format(
                        "offset %d is gone %.1f s after its send began, retention is %.1f s",
                        offset, (read.nanos() - recentAcks.begun[i]) / 1e9, recentAcks.retentionNanos / 1e9);
                violations.add(CheckId.C15, read.nanos(), read.partition(), offset, 0, text);
                if (faultTimeline.isActive(FaultId.CLOCK)) {
                    violations.add(CheckId.C19, read.nanos(), read.partition(), offset, 0, text);
                }
                return; // one of each read is enough
            }
        }
    }

    /** Returns 0 if records can be removed for other reasons, or never expire. */
    private long retentionNanos(PartitionName partition) {
        @Nullable String millis = partitionHistories.setting(partition, "retention.ms");
        @Nullable String bytes = partitionHistories.setting(partition, "retention.bytes");
        boolean byBytes = bytes != null && !bytes.startsWith("-");
        if (millis == null || millis.startsWith("-") || byBytes) {
            return 0;
        }
        return Math.multiplyExact(Long.parseLong(millis), 1_000_000L);
    }
}

package io.flotilla.chaos.check.log;

import io.flotilla.chaos.check.core.Check;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Event.BoundRead;
import io.flotilla.chaos.history.Event.TrimCompleted;
import io.flotilla.chaos.history.Event.TrimInvoked;
import io.flotilla.chaos.history.Outcome;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks reads of a partition's high watermark (C10) and log start offset (C15). A high watermark must lie above
 * everything that was known to be committed before the read began, and not above the end of the final log. Neither
 * bound may lie below a log start offset that was read, or set by a successful trim, before the read began.
 */
public final class BoundsCheck implements Check {
    private final PartitionHistories partitionHistories;
    private final Violations violations;
    private final Map<Long, TrimInvoked> trims = new HashMap<>();
    private final Map<PartitionHistory, BoundRead> highestEnds = new HashMap<>();

    public BoundsCheck(PartitionHistories partitionHistories, Violations violations) {
        this.partitionHistories = partitionHistories;
        this.violations = violations;
    }

    @Override
    public void accept(Event event) {
        if (event instanceof BoundRead read) {
            if (read.end()) {
                endRead(read);
            } else {
                startRead(read);
            }
        } else if (event instanceof TrimInvoked trim) {
            trims.put((long) trim.process() << 40 | trim.op(), trim);
            PartitionHistory partition = partitionHistories.of(trim.partition());
            partition.trimRequestedMax = Math.max(partition.trimRequestedMax, trim.offset());
        } else if (event instanceof TrimCompleted trimmed) {
            TrimInvoked trim = trims.remove((long) trimmed.process() << 40 | trimmed.op());
            if (trim != null && trimmed.outcome() == Outcome.OK) {
                partitionHistories.of(trim.partition()).starts.raise(trimmed.nanos(), trim.offset());
            }
        }
    }

    private void endRead(BoundRead read) {
        PartitionHistory partition = partitionHistories.of(read.partition());
        long committed = partition.committed.before(read.startNanos());
        if (committed == LowerBoundHistory.FORGOTTEN) {
            violations.note(CheckId.C10, "reads that took too long to be checked");
        } else {
            violations.checked(CheckId.C10);
            if (read.offset() <= committed) {
                violations.add(
                        CheckId.C10,
                        read.nanos(),
                        read.partition(),
                        committed,
                        0,
                        "process " + read.process() + " read high watermark " + read.offset() + ", but offset "
                                + committed + " was known to be committed before it asked");
            }
        }
        long removed = partition.starts.before(read.startNanos());
        if (removed != LowerBoundHistory.FORGOTTEN && read.offset() < removed) {
            violations.add(
                    CheckId.C15,
                    read.nanos(),
                    read.partition(),
                    read.offset(),
                    0,
                    "high watermark " + read.offset() + " lies below the log start offset " + removed
                            + " that was read before");
        }
        partition.committed.raise(read.nanos(), read.offset() - 1);
        BoundRead highest = highestEnds.get(partition);
        if (highest == null || read.offset() > highest.offset()) {
            highestEnds.put(partition, read);
        }
    }

    private void startRead(BoundRead read) {
        PartitionHistory partition = partitionHistories.of(read.partition());
        long removed = partition.starts.before(read.startNanos());
        if (removed == LowerBoundHistory.FORGOTTEN) {
            violations.note(CheckId.C15, "reads that took too long to be checked");
        } else {
            violations.checked(CheckId.C15);
            if (read.offset() < removed) {
                violations.add(
                        CheckId.C15,
                        read.nanos(),
                        read.partition(),
                        read.offset(),
                        0,
                        "process " + read.process() + " read log start offset " + read.offset() + ", but it was "
                                + removed + " before it asked");
            }
        }
        partition.starts.raise(read.nanos(), read.offset());
    }

    @Override
    public void end() {
        highestEnds.forEach((partition, read) -> {
            FinalLogs.FinalLog log = partition.finalLogs.leader();
            if (log != null && log.isComplete() && read.offset() > log.end()) {
                violations.add(
                        CheckId.C10,
                        read.nanos(),
                        read.partition(),
                        read.offset(),
                        0,
                        "process " + read.process() + " read high watermark " + read.offset()
                                + ", but the final log ends at " + log.end());
            }
        });
    }
}

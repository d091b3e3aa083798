package io.flotilla.chaos.check.log;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.history.Event.FinalBounds;
import io.flotilla.chaos.history.Event.FinalRead;
import io.flotilla.chaos.history.Event.Polled;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.Records;

/**
 * Checks reads for foreign records (C2), gaps in final logs (C6), records out of order in compacted logs (C14) and
 * append times that go back (C19), and stores them for the second pass.
 */
public final class ReadCheck {
    private final PartitionHistories partitionHistories;
    private final Violations violations;

    public ReadCheck(PartitionHistories partitionHistories, Violations violations) {
        this.partitionHistories = partitionHistories;
        this.violations = violations;
    }

    public void accept(Polled polled) {
        PartitionHistory partition = partitionHistories.of(polled.partition());
        Records records = polled.records();
        for (int i = 0; i < records.size(); i++) {
            addRead(
                    partition,
                    records,
                    i,
                    PartitionHistory.POLLED,
                    "polled by consumer " + polled.consumer(),
                    polled.nanos());
        }
        partition.committed.raise(polled.nanos(), records.offset(records.size() - 1));
    }

    public void accept(FinalRead read) {
        PartitionHistory partition = partitionHistories.of(read.partition());
        boolean fromLeader = read.node() == FinalRead.FROM_LEADER;
        int flag = fromLeader ? PartitionHistory.FINAL : PartitionHistory.REPLICA;
        FinalLogs.FinalLog finalLog = partition.finalLogs.copy(read.node());
        boolean appendTimes =
                "LogAppendTime".equals(partitionHistories.setting(read.partition(), "message.timestamp.type"));
        Records records = read.records();
        boolean compacted = partitionHistories.isCompacted(read.partition());
        if (!compacted) {
            violations.checked(CheckId.C6, records.size());
        }
        for (int i = 0; i < records.size(); i++) {
            addRead(partition, records, i, flag, source(read.node()), -1);
            long offset = records.offset(i);
            if (compacted) {
                partition.addFinalRecord(read.node(), ValueId.of(records.producer(i), records.sequence(i)), offset);
            }
            if (finalLog.first < 0) {
                finalLog.first = offset;
                finalLog.firstNanos = read.nanos();
            } else if (compacted ? offset <= finalLog.last : offset != finalLog.last + 1) {
                violations.add(
                        compacted ? CheckId.C14 : CheckId.C6,
                        -1,
                        read.partition(),
                        offset,
                        0,
                        source(read.node()) + ": offset " + offset + " follows " + finalLog.last);
            }
            finalLog.last = offset;
            long timestamp = records.timestamp(i);
            if (appendTimes) {
                violations.checked(CheckId.C19);
                if (timestamp < finalLog.lastTimestamp) {
                    violations.add(
                            CheckId.C19,
                            -1,
                            read.partition(),
                            offset,
                            0,
                            source(read.node()) + ": append time " + timestamp + " after " + finalLog.lastTimestamp);
                }
            }
            finalLog.lastTimestamp = timestamp;
        }
    }

    public void accept(FinalBounds bounds) {
        partitionHistories.of(bounds.partition()).finalLogs.copy(bounds.node()).bounds = bounds;
    }

    /** Compares the first and last offsets of the final logs with their reported bounds. */
    public void end() {
        for (PartitionHistory partition : partitionHistories.all()) {
            partition.finalLogs.copies().forEach((node, finalLog) -> {
                FinalBounds bounds = finalLog.bounds;
                if (bounds != null && !partitionHistories.isCompacted(partition.name)) {
                    compare(partition, node, finalLog, bounds);
                }
            });
        }
    }

    private void compare(PartitionHistory partition, int node, FinalLogs.FinalLog finalLog, FinalBounds bounds) {
        PartitionName name = partition.name;
        if (!finalLog.hasRecords()) {
            // A replica may have only bounds and a digest. C1 and C11 cover a log without records.
            if (node == FinalRead.FROM_LEADER && bounds.logEnd() > bounds.logStart()) {
                violations.add(
                        CheckId.C6,
                        -1,
                        name,
                        bounds.logStart(),
                        0,
                        source(node) + " has no record of [" + bounds.logStart() + ", " + bounds.logEnd() + ")");
            }
            return;
        }
        if (finalLog.first > finalLog.start(partitionHistories.mayAdvanceLogStart(partition))) {
            violations.add(
                    CheckId.C6,
                    -1,
                    name,
                    bounds.logStart(),
                    0,
                    source(node) + " begins at offset " + finalLog.first + ", its bounds say " + bounds.logStart());
        }
        if (finalLog.last + 1 < bounds.logEnd()) {
            violations.add(
                    CheckId.C6,
                    -1,
                    name,
                    finalLog.last + 1,
                    0,
                    source(node) + " ends before offset " + (finalLog.last + 1) + ", its bounds say "
                            + bounds.logEnd());
        }
    }

    private void addRead(PartitionHistory partition, Records records, int i, int flag, String source, long nanos) {
        long offset = records.offset(i);
        long value = ValueId.of(records.producer(i), records.sequence(i));
        violations.checked(CheckId.C2);
        if (value == ValueId.FOREIGN) {
            violations.add(
                    CheckId.C2,
                    nanos,
                    partition.name,
                    offset,
                    value,
                    source + ": the record at offset " + offset + " carries no value of this run");
        }
        partition.addRead(value, flag, offset);
    }

    static String source(int node) {
        return node == FinalRead.FROM_LEADER ? "the final log" : "the replica of node " + node;
    }
}

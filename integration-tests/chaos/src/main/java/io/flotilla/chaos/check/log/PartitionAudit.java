package io.flotilla.chaos.check.log;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.history.PartitionName;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The second pass: joins the acknowledgements, polls and final reads of one partition by offset. It finds lost writes
 * (C1), values that nobody sent (C2) or whose send failed (C3), duplicates (C4), offsets with two values (C5), producer
 * order violations (C8), rollbacks (C11), and replicas that differ (C16).
 *
 * <p>The final log is what a client read at the end. A replica may be longer, because a send with an unknown outcome
 * can be stored late, or shorter, because it lags. If the final read is incomplete, as in an aborted run, the log is
 * known only as far as it was read. Beyond that, polls decide: an acknowledged record is lost if a consumer read past
 * its offset and none saw it, and of two values polled at one offset, one was rolled back.
 *
 * <p>In a compacted partition, {@link CompactionAudit} decides which records may be missing before the end of the log.
 */
public final class PartitionAudit {
    private final PartitionHistories partitionHistories;
    private final Producers producers;
    private final Violations violations;
    private final ValueStates states = new ValueStates();
    private final OffsetWindow window = new OffsetWindow();
    private final PassedOffsets passed = new PassedOffsets();

    // State of the partition that is being audited.
    private PartitionName at = new PartitionName("none", 0);
    private @Nullable CompactionAudit compaction;
    private boolean hasLog;
    private long start;
    private long end;
    private long knownEnd; // from there on the final log tells nothing
    private long[] lastAcked = new long[16];
    private long[] lastAckedOffset = new long[16];

    public PartitionAudit(PartitionHistories partitionHistories, Producers producers, Violations violations) {
        this.partitionHistories = partitionHistories;
        this.producers = producers;
        this.violations = violations;
    }

    public void audit(PartitionHistory partition) {
        at = partition.name;
        FinalLogs.FinalLog log = partition.finalLogs.leader();
        hasLog = log != null && log.isComplete();
        start = log == null ? Long.MAX_VALUE : log.start(partitionHistories.mayAdvanceLogStart(partition));
        end = log == null ? Long.MAX_VALUE : log.end();
        knownEnd = hasLog ? Long.MAX_VALUE : log == null ? 0 : log.end();
        if (!hasLog && !partition.windows.isEmpty()) {
            violations.unknown(CheckId.C1, "no complete final read of " + partition.name);
            violations.unknown(CheckId.C11, "no complete final read of " + partition.name);
        }
        Arrays.fill(lastAcked, -1);
        states.clear();
        compaction = partitionHistories.isCompacted(at) ? new CompactionAudit(partition, producers, violations) : null;
        partition.sends.forEach(this::send);
        for (long number : partition.windows) {
            window.open(number);
            partition.sends.forEach((flagged, offset) -> {
                if (offset >= 0) {
                    window.add(flagged, offset);
                }
            });
            partition.reads.forEach(window::add);
            passed.open(number);
            if (!hasLog) {
                partition.passed.forEach(passed::add);
            }
            window.forEach(this::offset);
        }
        if (compaction != null) {
            compaction.end();
        }
    }

    private void send(long flagged, long offset) {
        int flags = ValueStates.SENT;
        if (offset >= 0) {
            flags |= ValueStates.OK;
        } else {
            flags |= offset == PartitionHistory.FAILED ? ValueStates.FAILED : ValueStates.MAYBE;
        }
        states.add(ValueId.name(flagged), flags);
    }

    private void offset(long offset, long[] values, int count) {
        violations.checked(CheckId.C5);
        if (count > 1) {
            conflict(offset, values);
        }
        for (int i = 0; i < count; i++) {
            value(offset, values[i]);
        }
    }

    private void conflict(long offset, long[] values) {
        var text = new StringBuilder("offset " + offset + " has");
        int copies = 0;
        int polled = 0;
        for (long value : values) {
            text.append(' ')
                    .append(ValueId.text(value))
                    .append(" (")
                    .append(sources(value))
                    .append(')');
            copies += (ValueId.flags(value) & (PartitionHistory.FINAL | PartitionHistory.REPLICA)) == 0 ? 0 : 1;
            polled += (ValueId.flags(value) & PartitionHistory.POLLED) == 0 ? 0 : 1;
        }
        violations.add(CheckId.C5, -1, at, offset, values[0], text.toString());
        if (copies > 1) {
            violations.add(CheckId.C16, -1, at, offset, values[0], text.toString());
        }
        if (polled > 1 && !hasLog && !isKnown(offset)) {
            violations.add(CheckId.C11, -1, at, offset, values[0], text.toString());
        }
    }

    /** Whether the final log covers an offset. */
    private boolean isKnown(long offset) {
        return offset >= start && offset < knownEnd;
    }

    private void value(long offset, long flagged) {
        int flags = ValueId.flags(flagged);
        long name = ValueId.name(flagged);
        boolean isInLog = (flags & PartitionHistory.FINAL) != 0;
        boolean mayBeCompacted = false;
        if (compaction != null) {
            compaction.accept(offset, flagged);
            mayBeCompacted = compaction.hasKey(name) && (!hasLog || offset < end);
        }
        if ((flags & PartitionHistory.ACKED) != 0) {
            violations.checked(CheckId.C1);
            if (isKnown(offset) && !isInLog && !mayBeCompacted) {
                violations.add(
                        CheckId.C1,
                        -1,
                        at,
                        offset,
                        name,
                        ValueId.text(name) + " was acknowledged at offset " + offset + ", where the final log, ["
                                + start + ", " + end + "), does not have it");
            } else if (passed.contains(offset)
                    && !isKnown(offset)
                    && (flags & PartitionHistory.POLLED) == 0
                    && !mayBeCompacted) {
                violations.add(
                        CheckId.C1,
                        -1,
                        at,
                        offset,
                        name,
                        ValueId.text(name) + " was acknowledged at offset " + offset
                                + ", past which consumers have read without seeing it");
            }
            checkProducerOrder(offset, name);
        }
        if ((flags & PartitionHistory.POLLED) != 0) {
            violations.checked(CheckId.C11);
            if (isKnown(offset) && !isInLog && !mayBeCompacted) {
                violations.add(
                        CheckId.C11,
                        -1,
                        at,
                        offset,
                        name,
                        ValueId.text(name) + " was polled at offset " + offset + ", where the final log, [" + start
                                + ", " + end + "), does not have it");
            }
        }
        if ((flags & ~PartitionHistory.ACKED) != 0 && name != ValueId.FOREIGN) {
            read(offset, name, flags, isInLog);
        }
    }

    private void read(long offset, long name, int flags, boolean isInLog) {
        int state = states.get(name);
        if ((state & ValueStates.SENT) == 0) {
            violations.add(
                    CheckId.C2,
                    -1,
                    at,
                    offset,
                    name,
                    ValueId.text(name) + " at offset " + offset + " (" + sources(ValueId.flagged(name, flags))
                            + ") was never sent there");
            return;
        }
        violations.checked(CheckId.C3);
        if ((state & (ValueStates.FAILED | ValueStates.OK | ValueStates.MAYBE)) == ValueStates.FAILED) {
            violations.add(
                    CheckId.C3,
                    -1,
                    at,
                    offset,
                    name,
                    ValueId.text(name) + " at offset " + offset + " (" + sources(ValueId.flagged(name, flags))
                            + ") though its send has failed");
        }
        // A polled value that is not in the log is a rollback. Where the log is no longer known, polls count.
        boolean counts = isInLog || ((flags & PartitionHistory.POLLED) != 0 && (!hasLog || offset < start));
        if (!counts) {
            return;
        }
        violations.checked(CheckId.C4);
        if ((state & ValueStates.SEEN) == 0) {
            states.add(name, ValueStates.SEEN);
        } else if (producers.isIdempotent(ValueId.producer(name))) {
            violations.add(
                    CheckId.C4,
                    -1,
                    at,
                    offset,
                    name,
                    ValueId.text(name) + " is at offset " + offset + " and at one before it");
        } else {
            violations.note(CheckId.C4, "values of plain producers twice");
        }
    }

    /** Only an idempotent producer guarantees that a retry is not stored after its later sends. */
    private void checkProducerOrder(long offset, long name) {
        int producer = ValueId.producer(name);
        if (producer >= lastAcked.length) {
            int old = lastAcked.length;
            lastAcked = Arrays.copyOf(lastAcked, Math.max(producer + 1, 2 * old));
            lastAckedOffset = Arrays.copyOf(lastAckedOffset, lastAcked.length);
            Arrays.fill(lastAcked, old, lastAcked.length, -1);
        }
        long sequence = ValueId.sequence(name);
        violations.checked(CheckId.C8);
        if (sequence < lastAcked[producer]) {
            if (producers.isIdempotent(producer)) {
                violations.add(
                        CheckId.C8,
                        -1,
                        at,
                        offset,
                        name,
                        ValueId.text(name) + " was acknowledged at offset " + offset + ", after its successor "
                                + producer + "/" + lastAcked[producer] + " at " + lastAckedOffset[producer]);
            } else {
                violations.note(CheckId.C8, "values of plain producers out of order");
            }
        } else {
            lastAcked[producer] = sequence;
            lastAckedOffset[producer] = offset;
        }
    }

    private static String sources(long flagged) {
        int flags = ValueId.flags(flagged);
        var text = new StringBuilder();
        append(text, flags, PartitionHistory.ACKED, "acknowledged");
        append(text, flags, PartitionHistory.POLLED, "polled");
        append(text, flags, PartitionHistory.FINAL, "final log");
        append(text, flags, PartitionHistory.REPLICA, "replica");
        return text.toString();
    }

    private static void append(StringBuilder text, int flags, int flag, String word) {
        if ((flags & flag) != 0) {
            text.append(text.isEmpty() ? "" : ", ").append(word);
        }
    }
}

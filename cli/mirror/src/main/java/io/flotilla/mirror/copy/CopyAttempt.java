package io.flotilla.mirror.copy;

import io.flotilla.mirror.compare.Difference;
import io.flotilla.mirror.source.TypedRecord;
import io.flotilla.protocol.record.MirrorBatchBuilder;
import io.flotilla.protocol.record.RecordBatch;
import java.util.List;

/**
 * What has been read of one partition since its target's end was looked up, and whether it may be written.
 *
 * <p>Threading: confined to one thread.
 */
final class CopyAttempt {
    /** What an attempt waits for. */
    enum Phase {
        /** The source's records up to the target's end. */
        CHECKING_TAIL,
        /** A comparison of all records, because only that can show that compaction explains what is missing. */
        NEEDS_COMPARISON,
        COPYING
    }

    private final MirroredTopic topic;
    private final TailCheck check;
    private final boolean compared;
    private final MirrorBatchBuilder batches;

    private Phase phase = Phase.CHECKING_TAIL;
    private long position;
    private long takenEnd;

    /** @param compared whether a comparison has just explained all that compaction has removed before the target's end */
    CopyAttempt(MirroredTopic topic, PartitionCalls.Start start, boolean compared) {
        this.compared = compared;
        this.topic = topic;
        this.check = start.check();
        this.batches = new MirrorBatchBuilder(start.endOffset(), topic.compression(), topic.batchBytes());
        this.position = check.from();
        this.takenEnd = start.endOffset();
        add(List.of(), position, false);
    }

    Phase phase() {
        return phase;
    }

    long position() {
        return position;
    }

    /**
     * Adds what the source has returned.
     *
     * @param tombstonesMayHaveExpired whether a gap may be a tombstone that the target needs
     * @throws Diverged if the source has other records than the target
     */
    void add(List<TypedRecord> records, long nextPosition, boolean tombstonesMayHaveExpired) {
        long copiedUpTo = Math.max(position, batches.endOffset());
        long added = 0;
        for (TypedRecord record : records) {
            if (record.offset() < copiedUpTo) {
                check.add(record.record());
            } else {
                batches.add(record.record(), record.hasLogAppendTime());
                added++;
            }
        }
        position = nextPosition;
        if (phase == Phase.CHECKING_TAIL && position >= copiedUpTo) {
            phase = check.difference().map(this::phaseAfter).orElse(Phase.COPYING);
        }
        if (tombstonesMayHaveExpired && position - copiedUpTo > added) {
            phase = Phase.NEEDS_COMPARISON;
        }
    }

    private Phase phaseAfter(Difference difference) {
        if (!topic.isCompacted() || difference.kind() == Difference.Kind.CONTENT) {
            throw Diverged.at(difference, topic.name());
        }
        return compared ? Phase.COPYING : Phase.NEEDS_COMPARISON;
    }

    long bufferedBytes() {
        return batches.bytes();
    }

    boolean hasBatches() {
        return position > takenEnd;
    }

    /** Removes and returns the batches up to the position. */
    List<RecordBatch> take() {
        takenEnd = position;
        return batches.takeUpTo(position);
    }
}

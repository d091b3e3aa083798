package io.flotilla.chaos.inject.helper;

import io.flotilla.raftlog.partition.rules.AppendOutcome;
import io.flotilla.raftlog.partition.rules.BatchInfo;

/** Breaks the condition of conditional appends, for P33 and P34. */
public class ConditionHelper extends CountingHelper {
    /** Returns whether a batch is conditional, and the offset that it expects is taken. */
    public boolean hasLost(BatchInfo batch, long logEndOffset) {
        return batch.expectedEndOffset() != BatchInfo.ANY_END && batch.expectedEndOffset() < logEndOffset;
    }

    public BatchInfo withoutCondition(BatchInfo batch) {
        return new BatchInfo(
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.offsetCount(),
                batch.maxTimestamp(),
                batch.anySequence(),
                batch.transaction());
    }

    public boolean isDuplicate(AppendOutcome outcome) {
        return outcome instanceof AppendOutcome.Duplicate;
    }

    public AppendOutcome mismatch(BatchInfo batch, long logEndOffset) {
        return new AppendOutcome.Mismatch(batch.expectedEndOffset(), logEndOffset);
    }
}

package io.flotilla.raftlog.partition;

import io.flotilla.raftlog.index.AbortedTransaction;
import io.flotilla.raftlog.segment.LogSlice;
import java.util.List;

/**
 * Whole committed record batches for zero-copy transfer. The receiver closes the slice.
 *
 * @param span empty at the high watermark
 * @param highWatermark at the time of the lookup
 * @param logStartOffset at the time of the lookup
 * @param lastStableOffset at the time of the lookup
 * @param aborted from {@link Partition#locateCommitted}: the aborted transactions that have records in the slice
 * @param logVersion results may be joined in one response only if it is equal, because a compaction removes the markers that
 *     end their aborted transactions
 */
public record LocatedBatches(
        LogSlice span,
        long highWatermark,
        long logStartOffset,
        long lastStableOffset,
        List<AbortedTransaction> aborted,
        long logVersion) {}

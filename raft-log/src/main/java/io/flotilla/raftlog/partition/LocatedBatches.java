package io.flotilla.raftlog.partition;

import io.flotilla.raftlog.segment.LogSlice;

/**
 * Whole committed record batches for zero-copy transfer. The receiver closes the slice.
 *
 * @param span empty at the high watermark
 * @param highWatermark at the time of the lookup
 * @param logStartOffset at the time of the lookup
 */
public record LocatedBatches(LogSlice span, long highWatermark, long logStartOffset) {}

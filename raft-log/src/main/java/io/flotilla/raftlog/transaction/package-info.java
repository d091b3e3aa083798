/**
 * What readers of a partition need to know about its transactions. {@link io.flotilla.raftlog.transaction.LogTransactions} has
 * the last stable offset, and serves reads of committed records.
 *
 * <p>The index has one entry for each abort marker, which names the end of the previous one. {@code AbortIndex} follows that
 * chain, so a missing entry is always detected: the read fails with a retriable error, and {@code AbortIndexBuilder} adds the
 * entries again from the segments. Compaction removes aborted records and markers, and makes committed batches ordinary ones, so
 * the compacted part of a log needs no entries.
 */
@NullMarked
package io.flotilla.raftlog.transaction;

import org.jspecify.annotations.NullMarked;

/**
 * Log compaction: which records are retained, and how they are packed into batches. The package is pure; batches are
 * read and written through interfaces.
 *
 * <p>{@link io.flotilla.raftlog.compaction.Compactor} reads the batches one or more times to mark the superseded
 * records, and once more to write the rest. The replicas rely on two rules:
 *
 * <ul>
 *   <li>Each batch starts where the previous one ends. An offset can lack its record only within a batch.
 *   <li>The retained records depend only on the appended records and the last
 *       {@link io.flotilla.raftlog.compaction.Compaction}, not on which earlier compactions a replica has run or on how
 *       much memory it has.
 * </ul>
 *
 * <p>From feature level 5 on the bytes can differ between replicas, so they compare a
 * {@link io.flotilla.raftlog.compaction.RecordsDigest}. Below that level {@code LegacyBatchPacker} writes the same
 * bytes as 0.2.0, which compares bytes.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.raftlog.compaction;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

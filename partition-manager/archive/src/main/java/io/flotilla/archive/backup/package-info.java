/**
 * Restore points. {@link io.flotilla.archive.backup.BackupCoordinator} runs a round on the metadata leader:
 *
 * <ol>
 *   <li>It commits {@code BeginRound}. The point has the metadata as of that entry.
 *   <li>The leader of each partition captures its state, at the latest before it appends a transaction marker that carries the
 *       round (Chandy and Lamport, <i>Distributed Snapshots</i>, 1985). Nothing pauses.
 *   <li>{@link io.flotilla.archive.backup.BrokerCaptures} uploads what has changed in a few packs, and reports the terms of all
 *       its replicas.
 *   <li>{@code CutRules} accepts the captures that are consistent with the metadata. Other partitions keep their earlier capture,
 *       and make the point partial.
 *   <li>The point is uploaded and committed.
 * </ol>
 */
@NullMarked
package io.flotilla.archive.backup;

import org.jspecify.annotations.NullMarked;

/**
 * The write-ahead log that is the only Raft log of a host's members, with their hard state (ADR 0032).
 *
 * <pre>{@code
 * MemberLog > Sideloading (large entries) > WalWriter, WriteQueue > RoundWriter > WalFiles
 *                                           SpaceAllocator        > Reclaimer   > ManifestFiles
 * }</pre>
 *
 * <p>{@link io.flotilla.raftlog.raft.ratis.wal.WriteAheadLog} creates, opens and removes members. One thread writes
 * everything that is queued as a {@code Round} and syncs once. {@code Members} holds the durable state, which changes by
 * the same rules after a sync and during {@code Recovery}. A {@link io.flotilla.raftlog.raft.ratis.wal.MemberLog} adds
 * the entries that are not durable yet.
 *
 * <ul>
 *   <li>A round is synced before the next begins, so only the last one can be torn.
 *   <li>The {@code Manifest} has the durable state as of one round, without the locations of the entries. Earlier rounds
 *       supply those locations, and later rounds are replayed.
 *   <li>Rounds that are missing after the manifest are detected by the next round, or by the {@code WatermarkFile}.
 *   <li>A file is reused only after a manifest has given it up. By then its entries are behind checkpoints or copied.
 *   <li>A pointer is logged only after its bytes are synced, and they are kept until the log durably stops pointing to
 *       them.
 * </ul>
 *
 * <p>The lock order is: a member's sideloading, its state, then the queue.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.wal;

import org.jspecify.annotations.NullMarked;

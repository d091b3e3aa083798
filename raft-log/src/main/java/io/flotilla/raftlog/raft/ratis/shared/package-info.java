/**
 * The write-ahead log that the members of a host share, with group commit.
 *
 * <p>A {@link io.flotilla.raftlog.raft.ratis.shared.MemberLog} knows the location of each entry of its member. The
 * {@code LogWriter} writes the queued entries to the newest {@code SharedFile} of the {@code FileRing}, in the format
 * of {@code Records}. The {@code Recycler} frees the oldest file for reuse, after moving the entries that are still
 * needed into their members' own files. A busy member has taken a checkpoint by then, so its entries are not copied. To
 * <em>settle</em> a member is to close its log and move all its entries into its own files.
 *
 * <p>Three invariants hold:
 *
 * <ul>
 *   <li>The ring holds everything written since some moment, because files are freed in order.
 *   <li>A member's log is its own files, continued by its records in the ring. A record replaces the entry at its index
 *       and all later ones.
 *   <li>A closed member has its whole log in its own files. While it is open, its directory has a {@code SharingMark},
 *       and after a crash {@code Replay} completes the files of every marked directory. Code that checks, moves or
 *       deletes a member's directory therefore need not know about the ring.
 * </ul>
 *
 * <p>The lock order is: a member's files, the member, then the writer's queue or the ring.
 *
 * <p>Partitions share this log by default (ADR 0022). With {@code raft.log.shared.bytes=0}, and at feature level 1,
 * each uses Ratis's log in its own files. The metadata's member always does.
 *
 * <pre>{@code
 * GroupLog > MemberLog > LogWriter: group commit > FileRing > Recycler, a stop or Replay > OwnFiles, in Ratis's format
 * }</pre>
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.shared;

import org.jspecify.annotations.NullMarked;

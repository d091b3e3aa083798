/**
 * Reads the shared Raft log that release 0.2.0 leaves after a crash (ADR 0022). Nothing writes this format any more.
 *
 * <p>That log is a ring of {@code SharedFile}s in the format of {@code Records}. A member's log is its own files,
 * continued by its records in the ring if its directory has a {@code SharingMark}. A record replaces the entry at its
 * index and all later ones. The ring holds everything written since some moment.
 *
 * <p>{@link io.flotilla.raftlog.raft.ratis.shared.SharedLogImport} moves the records into the members' own files, from
 * which the package {@code store} imports them into the write-ahead log.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.shared;

import org.jspecify.annotations.NullMarked;

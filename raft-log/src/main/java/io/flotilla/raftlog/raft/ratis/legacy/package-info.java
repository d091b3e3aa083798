/**
 * Imports the Raft logs that releases 0.1.0 and 0.2.0 kept for partitions. Only the package {@code store} uses it.
 *
 * <p>The shared log that 0.2.0 leaves after a crash (ADR 0022) is a ring of {@code SharedFile}s in the format of
 * {@code Records}. A member's log is its {@code OwnFiles}, continued by its records in the ring if its directory has a
 * {@code SharingMark}. A record replaces the entry at its index and all later ones. The ring holds everything written
 * since some moment.
 *
 * <p>{@link io.flotilla.raftlog.raft.ratis.legacy.SharedLogImport} moves the records into the members' own files, from
 * which {@link io.flotilla.raftlog.raft.ratis.legacy.StoredMember} copies them into the write-ahead log.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.legacy;

import org.jspecify.annotations.NullMarked;

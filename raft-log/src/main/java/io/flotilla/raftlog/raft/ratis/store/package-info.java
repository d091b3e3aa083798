/**
 * Where a host keeps its members' logs and hard state. {@link io.flotilla.raftlog.raft.ratis.store.GroupStore} creates,
 * opens and deletes them, and a {@link io.flotilla.raftlog.raft.ratis.store.MemberStorage} serves one open member.
 *
 * <p>{@code WalStore} keeps a member entirely in the write-ahead log (package {@code wal}). {@code DirectoryStore} gives
 * a member a directory in Ratis's format (packages {@code storage} and {@code files}); the metadata's member always has
 * one. {@code RoutingStore} chooses between them, and imports the directory that an earlier release has left.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.store;

import org.jspecify.annotations.NullMarked;

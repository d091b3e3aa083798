/**
 * Where a host keeps its members' logs and hard state. {@link io.flotilla.raftlog.raft.ratis.store.GroupStore} creates,
 * opens and deletes them, and a {@link io.flotilla.raftlog.raft.ratis.store.MemberStorage} serves one open member.
 *
 * <p>{@code DirectoryStore} gives each member a directory in Ratis's format (packages {@code storage} and {@code files}),
 * whose newest entries may be in a shared log (package {@code shared}). {@code WalStore} keeps a member entirely in the
 * write-ahead log (package {@code wal}), and imports its directory when it opens. The metadata's member always has a
 * directory.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.store;

import org.jspecify.annotations.NullMarked;

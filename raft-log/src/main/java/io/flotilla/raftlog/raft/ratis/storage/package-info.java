/**
 * A member's persistent state (Raft dissertation, §3.8): its hard state, the checks of its files at startup, and the
 * rules for log compaction (chapter 5). {@link io.flotilla.raftlog.raft.ratis.storage.GroupDirectories} documents the
 * layout.
 *
 * <p>{@link io.flotilla.raftlog.raft.ratis.storage.HardStateFiles} writes the term, the vote and the configuration, and
 * {@link io.flotilla.raftlog.raft.ratis.storage.HardStateCheck} keeps a member silent after such a write has failed.
 *
 * <p>Raft assumes that persistent state is never lost, and Ratis does not notice when it is.
 * {@link io.flotilla.raftlog.raft.ratis.storage.HardStateTracker} therefore records a {@code HardStateWatermark} of
 * what is durable. Before a member starts, {@link io.flotilla.raftlog.raft.ratis.storage.StartupCheck} compares the
 * files with it, using {@code VoteFileCheck}, {@code ConfigurationFileCheck} and {@code LostEntriesCheck}. A member
 * that fails a check stays closed until it rejoins as a learner
 * ({@link io.flotilla.raftlog.raft.ratis.storage.RejoinMarker}).
 *
 * <p>{@link io.flotilla.raftlog.raft.ratis.storage.CheckpointSchedule} decides when to take a checkpoint, and
 * {@link io.flotilla.raftlog.raft.ratis.storage.PurgeLimit} how much of the log to discard after it.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.storage;

import org.jspecify.annotations.NullMarked;

/**
 * One voter of the metadata's Raft group: the threads and files around the pure rules in {@code metadata.core}.
 *
 * <p>{@link io.flotilla.metadata.replica.MetadataReplica} proposes commands and publishes images.
 * {@code MetadataStateMachine} applies the committed commands, {@code SnapshotWriter} writes snapshots in the
 * background, and {@code MetadataCatchUp} fetches a snapshot from a {@link io.flotilla.metadata.replica.SnapshotSource}
 * when the Raft log no longer has the entries that this voter needs. {@code ImageListeners} delivers new images, and
 * {@code RecentImages} keeps the last few as bases for deltas.
 *
 * <p>Threading: Raft applies commands on one thread at a time. Listeners, snapshot writes and fetches each have their
 * own thread, so applying never waits for them.
 */
@NullMarked
package io.flotilla.metadata.replica;

import org.jspecify.annotations.NullMarked;

/**
 * The suite {@code crash-states}, which tests a partition's storage against power cuts. {@code StorageSimulation}
 * drives the real code with commands derived from a seed, on a {@link io.flotilla.simulation.disk.SimulatedDisk} and a
 * {@code SimulatedIndex}. After each operation it enumerates crash states. {@code RecoveryChecker} starts the real code
 * on each, replays the Raft log after the checkpoint, and compares the result with {@code ReferenceLog}.
 * {@code CompactionSimulation} and {@code WalSimulation} do the same for compaction and for the write-ahead log.
 *
 * <p>The Raft log is modeled by its guarantee: every applied entry is replayed, except those up to a position that
 * {@code checkpoint()} returned, which may have been purged.
 *
 * <p>Threading: a simulation is confined to one thread. The same seed and the same code produce the same run.
 */
@NullMarked
package io.flotilla.simulation.storage;

import org.jspecify.annotations.NullMarked;

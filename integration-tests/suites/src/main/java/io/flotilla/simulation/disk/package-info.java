/**
 * An in-memory disk that models what a power cut may lose, with a {@code java.nio.file} file system on top, so that
 * unmodified storage code runs on it.
 *
 * <p>The model is that of the ALICE study (Pillai et al., OSDI 2014), which guarantees less than ext4 and xfs do. A
 * file's contents are durable once the file is synced, and a directory entry once the directory is synced. Any subset
 * of the other changes may survive, and a write may be torn at a sector boundary.
 * {@link io.flotilla.simulation.disk.SimulatedDisk} tracks the changes, {@code CrashStates} enumerates the subsets, and
 * a {@code CrashImage} is the disk after the power returns.
 *
 * <p>Threading: everything here is confined to one thread.
 */
@NullMarked
package io.flotilla.simulation.disk;

import org.jspecify.annotations.NullMarked;

/**
 * The handling of full and failing disks. {@link io.flotilla.broker.disk.SpaceLevel} decides when the disk is too full,
 * {@code DiskProbe} tests whether it is still writable, and {@link io.flotilla.broker.disk.DiskMonitor} acts on both.
 *
 * <p>The monitor checks every second by default. It reports a full disk to the metadata through {@code DiskReporter}, pauses
 * replicas with {@code PartitionHost.pause}, and reopens them from their files with {@code PartitionHost.reopen} once there is
 * free space. A fatal error ends the process.
 *
 * <p>A full disk must not prevent the trim that frees it. {@link io.flotilla.broker.disk.SpaceCleanup} deletes the trimmed segments of
 * paused replicas. {@link io.flotilla.broker.disk.QuorumSpace} and {@code PauseExemptions} keep a majority running to commit the trim.
 *
 * <p>{@link io.flotilla.broker.disk.StallDetector} handles a disk that hangs or is slow. It gives the operations in progress,
 * the times of {@code LatencyProbe} and those of the other brokers to {@code DiskHealthRules}.
 */
@NullMarked
package io.flotilla.broker.disk;

import org.jspecify.annotations.NullMarked;

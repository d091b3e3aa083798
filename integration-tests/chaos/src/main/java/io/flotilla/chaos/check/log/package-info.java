/**
 * The checks of a partition's log. {@link io.flotilla.chaos.check.log.SendCheck} and
 * {@link io.flotilla.chaos.check.log.ReadCheck} stream sends and reads into a
 * {@link io.flotilla.chaos.check.log.PartitionHistory}. {@link io.flotilla.chaos.check.log.PartitionAudit} then joins
 * them by offset, to find lost writes, duplicates and diverging replicas. The other checks cover bounds, poll order,
 * retention, digests and metrics. {@link io.flotilla.chaos.check.log.CompactionAudit} checks compacted partitions key
 * by key.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.chaos.check.log;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

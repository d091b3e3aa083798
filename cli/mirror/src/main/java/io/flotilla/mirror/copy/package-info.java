/**
 * Copies records. {@link io.flotilla.mirror.copy.RecordCopier} is one loop over one consumer of the source, with a {@link
 * io.flotilla.mirror.copy.PartitionCopy} for each partition.
 *
 * <p>A partition is copied by one {@link io.flotilla.mirror.copy.CopyAttempt} after another. An attempt begins at the target's last
 * record, which {@link io.flotilla.mirror.copy.TailCheck} compares with the source, and ends at the first surprise of any kind. It
 * relies on nothing from an earlier attempt, so a retry, a restart and a second mirror are the same case. {@link
 * io.flotilla.mirror.copy.PartitionCalls} makes its requests, and confirms the source topic's id before each write.
 */
@NullMarked
package io.flotilla.mirror.copy;

import org.jspecify.annotations.NullMarked;

/**
 * Compares a partition of a mirror topic with its source. {@link io.flotilla.mirror.compare.RecordComparison} has the rules, which
 * allow for compaction on either side, and {@link io.flotilla.mirror.compare.PartitionComparer} reads both logs.
 */
@NullMarked
package io.flotilla.mirror.compare;

import org.jspecify.annotations.NullMarked;

/**
 * {@code flotilla partition}: reassigns the replicas of a partition, and recovers a partition that has lost its
 * majority. {@code RecoveryViews} shows what a recovery would lose before the user accepts it.
 */
@NullMarked
package io.flotilla.cli.partition;

import org.jspecify.annotations.NullMarked;

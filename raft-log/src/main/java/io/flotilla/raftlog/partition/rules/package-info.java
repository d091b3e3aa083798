/**
 * The pure rules of a partition's log: which batches are appended, at which offsets, and which are rejected.
 * {@link io.flotilla.raftlog.partition.rules.PartitionRules} is the entry point. It depends only on the log's content,
 * so every replica decides alike and replay repeats history exactly. No clock, thread, file or logger.
 *
 * <p>A partition tracks its idempotent producers ({@code ProducerStateManager}), so that a retried batch is
 * acknowledged without being stored again. It retains those of the last hour, measured by
 * {@link io.flotilla.raftlog.partition.rules.PartitionAge}, and 4,096 however long they are idle. If 65,536 have
 * written within that hour, a new one is rejected with {@code OVERLOADED} until one expires. Replicas of the first
 * release know only the limit of 4,096, so the hour applies from the first entry of version 2 on, which leaders write
 * at feature level 2.
 *
 * <p>{@link io.flotilla.raftlog.partition.rules.TransactionTable} has the open transactions, and rejects the batches and markers of
 * those that have ended.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.raftlog.partition.rules;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

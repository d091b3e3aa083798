/**
 * The replicated state of the transaction coordinator, and its pure rules, from feature level 5 on.
 *
 * <p>{@link io.flotilla.metadata.transaction.Transactions} has a {@link io.flotilla.metadata.transaction.Transaction} for each
 * transactional id, which {@link io.flotilla.metadata.transaction.TransactionRules} moves through Kafka's states. The rules do
 * not read the image, and know consumer groups only as {@code TransactionRules.Offsets}, so they can move to Raft groups of their
 * own.
 */
@CheckReturnValue
@NullMarked
package io.flotilla.metadata.transaction;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

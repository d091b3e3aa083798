/**
 * Kafka's requests for producer ids and transactions, in both of its protocols.
 *
 * <p>In the first, a producer adds partitions itself and keeps its epoch, so a delayed EndTxn could end its next transaction;
 * {@code EndTxnOrder} prevents that. In the second (KIP-890), batches and offsets add themselves, and every transaction has its
 * own epoch.
 */
@NullMarked
package io.flotilla.broker.kafka.transaction;

import org.jspecify.annotations.NullMarked;

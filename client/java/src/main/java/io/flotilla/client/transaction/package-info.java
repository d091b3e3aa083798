/**
 * Transactions. {@code FlotillaTransactionalProducer} runs one at a time over an ordinary producer, and {@code TransactionCalls}
 * makes the calls to the coordinator. Each transaction has its own producer epoch, so no request of one can affect another.
 */
@NullMarked
package io.flotilla.client.transaction;

import org.jspecify.annotations.NullMarked;

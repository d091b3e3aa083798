/** Transactions through real brokers, with the SDK, Kafka's Java client and the command line. */
@NullMarked
package io.flotilla.transactions;

import org.jspecify.annotations.NullMarked;

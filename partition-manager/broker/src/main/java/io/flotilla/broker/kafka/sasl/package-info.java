/**
 * This package holds the mechanisms by which Kafka's clients log in with a password. A {@link
 * io.flotilla.broker.kafka.sasl.SaslExchange} takes one client's tokens; the port decides when there may be one, and what becomes
 * of the connection afterwards.
 */
@NullMarked
package io.flotilla.broker.kafka.sasl;

import org.jspecify.annotations.NullMarked;

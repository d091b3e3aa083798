/**
 * Constructs a broker's components by hand, each when its dependencies exist. Every stage is built from the one before it:
 * {@link io.flotilla.broker.wiring.ListeningBroker}, {@link io.flotilla.broker.wiring.JoinedBroker},
 * {@link io.flotilla.broker.wiring.RegisteredBroker}. All fields are final, and the classes of this package read them directly.
 *
 * <p>A feature is wired in one class, such as {@code TransactionWiring}. Its constructor starts the components and adds their
 * service for other brokers, their metrics and their health checks. Its methods create the gRPC services and Kafka handlers.
 *
 * <p>Threading: one thread at a time builds the stages, and the broker closes them after that thread has ended.
 */
@NullMarked
package io.flotilla.broker.wiring;

import org.jspecify.annotations.NullMarked;

package io.flotilla.broker.kafka.net;

import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.kafka.codec.KafkaRequest;
import java.util.concurrent.CompletableFuture;

/** Handles the requests of one connection, with the contract of a {@link io.flotilla.broker.kafka.Handler}. */
@FunctionalInterface
interface Dispatcher {
    CompletableFuture<Response> handle(KafkaRequest request);
}

package io.flotilla.broker.kafka;

import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import java.util.concurrent.CompletableFuture;

/**
 * Handles the requests of one Kafka API.
 *
 * <p>Threading: called on request threads, serially and in order for each connection. The future is cancelled if the connection
 * closes.
 *
 * @param <Q> the request's class
 */
@FunctionalInterface
public interface Handler<Q extends ApiMessage> {
    /** Errors belong in the response. A future that fails is a bug, and closes the connection. */
    CompletableFuture<Response> handle(Q request, RequestContext context);
}

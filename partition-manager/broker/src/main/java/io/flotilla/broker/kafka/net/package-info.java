/**
 * The socket server of the Kafka listeners. {@code Acceptor} limits their connections together.
 * In each connection's pipeline, {@code FrameDecoder} admits the frames that memory
 * allows, and {@code Connection} runs their requests in the order of {@code RequestQueue} and sends the responses through
 * {@code ResponseWriter}. Unless security is off, {@code AuthenticationHandler} takes the connection's place until the client has
 * logged in as its listener's {@code LoginPolicy} requires. {@code ExpiringSession} handles reauthentication.
 */
@NullMarked
package io.flotilla.broker.kafka.net;

import org.jspecify.annotations.NullMarked;

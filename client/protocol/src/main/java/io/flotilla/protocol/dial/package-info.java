/**
 * How gRPC channels connect to brokers, shared by clients and brokers. {@link io.flotilla.protocol.dial.BrokerTarget}
 * builds a channel's target, and {@link io.flotilla.protocol.dial.OtherServer} recognizes a call that reached no gRPC
 * server.
 */
@NullMarked
package io.flotilla.protocol.dial;

import org.jspecify.annotations.NullMarked;

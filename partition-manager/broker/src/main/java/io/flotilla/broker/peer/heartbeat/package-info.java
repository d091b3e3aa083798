/** The heartbeats of brokers to the metadata leader, whose responses carry the cluster time. */
@NullMarked
package io.flotilla.broker.peer.heartbeat;

import org.jspecify.annotations.NullMarked;

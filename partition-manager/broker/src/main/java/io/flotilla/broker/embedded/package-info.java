/**
 * Whole clusters inside one JVM, for development and for tests of programs that use one.
 *
 * <pre>{@code
 * FlotillaTest, FlotillaExtension > EmbeddedCluster: kill, pause, cut > FaultyNetwork > NetworkFaults (rules, pure)
 *      junit                              broker.embedded                    | hold, release, reset
 *                                                                            v
 * Broker.start(config, BrokerNetwork) -> GrpcListener, PeerClient, NettyWire > LinkHandler, first in each channel
 *      broker                                                                   raftlog.link
 * }</pre>
 *
 * <p>A link that is held neither reads nor flushes, at both of its ends; so bytes wait as they would for packets that are lost,
 * and flow control holds. Brokers of real clusters have {@code BrokerNetwork.PLAIN}, and no handler of this kind in any channel.
 * A kill cuts the links first, so that nobody hears of what follows, and then closes everything without last checkpoints
 * ({@code PartitionHost.abandon}).
 */
@NullMarked
package io.flotilla.broker.embedded;

import org.jspecify.annotations.NullMarked;

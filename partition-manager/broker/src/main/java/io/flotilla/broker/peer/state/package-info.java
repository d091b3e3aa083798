/**
 * Whether other brokers accept leaderships, and how fast their disks and links are. This is not part of the metadata, because a broker
 * with a stalled disk cannot apply changes of the metadata, and a broker that crashes cannot withdraw what it has reported.
 */
@NullMarked
package io.flotilla.broker.peer.state;

import org.jspecify.annotations.NullMarked;

/** The transport of a broker's connections: plain sockets or observed ones for fault injection, and TLS for outgoing calls. */
@NullMarked
package io.flotilla.broker.network;

import org.jspecify.annotations.NullMarked;

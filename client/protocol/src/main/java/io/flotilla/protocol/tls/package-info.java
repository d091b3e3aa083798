/** Parses and reloads the PEM files of clients and brokers. It is not part of the client API. */
@NullMarked
package io.flotilla.protocol.tls;

import org.jspecify.annotations.NullMarked;

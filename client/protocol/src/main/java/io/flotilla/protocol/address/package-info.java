/** The syntax of server addresses, shared by clients and brokers. Pure: nothing here resolves a name or connects. */
@NullMarked
package io.flotilla.protocol.address;

import org.jspecify.annotations.NullMarked;

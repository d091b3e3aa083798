/**
 * {@code flotilla client}: lists the client connections of all brokers, and finds those that {@code security=required}
 * would refuse.
 */
@NullMarked
package io.flotilla.cli.client;

import org.jspecify.annotations.NullMarked;

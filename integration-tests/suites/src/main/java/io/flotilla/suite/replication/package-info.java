/**
 * The suite {@code replication} kills, pauses and restarts brokers under load, and requires the remaining brokers to
 * keep serving.
 */
@NullMarked
package io.flotilla.suite.replication;

import org.jspecify.annotations.NullMarked;

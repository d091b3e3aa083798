/**
 * How a command connects to a cluster. {@link io.flotilla.cli.connection.ConnectionOptions} merges options, environment
 * variables and the profile into client settings. {@link io.flotilla.cli.connection.ClusterClient} opens the client,
 * after {@code BootstrapProbe} has checked that a bootstrap address is reachable.
 */
@NullMarked
package io.flotilla.cli.connection;

import org.jspecify.annotations.NullMarked;

/**
 * {@code flotilla cluster}: describes, rebalances and upgrades the cluster. {@code ClusterHealth} defines what healthy
 * means, and {@code HealthWaiter} polls it for {@code --wait healthy}.
 */
@NullMarked
package io.flotilla.cli.cluster;

import org.jspecify.annotations.NullMarked;

/**
 * Cluster bootstrap: how an empty broker forms or joins a cluster. {@code FormationRules} makes the pure decision from the seeds'
 * responses, and {@link io.flotilla.broker.formation.ClusterDiscovery} polls the seeds until there is one.
 *
 * <p>Invariants: a cluster forms only when every seed is reachable, empty and has the same seed list, and all seeds then compute
 * the same cluster id and voters. A broker whose data directory was wiped joins the existing cluster. It never forms one or votes
 * as its former self, because its directory id has changed.
 */
@NullMarked
package io.flotilla.broker.formation;

import org.jspecify.annotations.NullMarked;

/**
 * Recovery from the permanent loss of a majority of the metadata voters (ADR 0043).
 *
 * <p>{@link io.flotilla.broker.peer.recovery.ClusterRecovery} collects the {@code Survivors}, and passes the request to the one with
 * the newest metadata. There, {@link io.flotilla.broker.peer.recovery.LocalSurvivor} writes a new metadata group, and the broker
 * restarts. Every other broker, including a lost one that returns, finds that group through its
 * {@link io.flotilla.broker.peer.recovery.RecoveryWatcher} and restarts too. Until then the
 * {@link io.flotilla.broker.peer.recovery.RecoveryFence} rejects the calls between the two.
 */
@NullMarked
package io.flotilla.broker.peer.recovery;

import org.jspecify.annotations.NullMarked;

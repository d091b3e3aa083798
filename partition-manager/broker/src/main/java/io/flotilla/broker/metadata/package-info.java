/**
 * This broker's view of the cluster metadata, behind {@link io.flotilla.broker.metadata.BrokerMetadata}.
 *
 * <p>{@link io.flotilla.broker.metadata.VoterMetadata} reads the local replica of a voter, and {@code FollowedMetadata} in the
 * package {@code peer} follows a stream from one of the voters. {@link io.flotilla.broker.metadata.SwitchingMetadata} switches
 * between them while the broker runs. Both submit commands through {@link io.flotilla.broker.metadata.CommandForwarder}, which
 * finds the leader.
 *
 * <p>Each broker keeps the newest image, so no append or read ever waits for the metadata. The last image is still served after
 * the metadata group has lost its quorum.
 */
@NullMarked
package io.flotilla.broker.metadata;

import org.jspecify.annotations.NullMarked;

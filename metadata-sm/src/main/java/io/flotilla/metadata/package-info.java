/**
 * The cluster's replicated metadata: brokers, topics, replica assignments, producer ids, and consumer groups with their
 * offsets.
 *
 * <p>{@link io.flotilla.metadata.MetadataImage} is the state as an immutable, versioned value. A
 * {@link io.flotilla.metadata.MetadataCommand} requests a change; the pure rules in {@code core} turn an image and a
 * command into the next image and an {@link io.flotilla.metadata.Outcome}. {@code replica} runs those rules as one
 * voter of the metadata's Raft group, and only {@code store} knows the encoding. Users, ACLs and quotas
 * ({@code access}) are part of the image. Consumer groups ({@code group}) are stored beside the image and are not sent
 * to brokers that only follow it.
 *
 * <p>This package depends on {@code access}, {@code group} and {@code setting}, and on none of {@code core},
 * {@code store} and {@code replica}.
 *
 * <p>Threading: every value here is immutable.
 *
 * <h2>Time</h2>
 *
 * <p>Commands carry a timestamp. The metadata leader sets it from its {@code SteadyClock} when it proposes a command,
 * whoever created the command ({@code MetadataReplica.propose}), and sends its time to the other brokers in its
 * heartbeat responses.
 */
@NullMarked
package io.flotilla.metadata;

import org.jspecify.annotations.NullMarked;

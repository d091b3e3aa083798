/**
 * {@code flotilla consume} and {@code flotilla get}. {@link io.flotilla.cli.consume.Consume} runs a {@code PollLoop}:
 * {@code AssignedPollLoop} for manually assigned partitions, or {@code GroupPollLoop} as a member of a consumer group,
 * which commits only what it has printed.
 */
@NullMarked
package io.flotilla.cli.consume;

import org.jspecify.annotations.NullMarked;

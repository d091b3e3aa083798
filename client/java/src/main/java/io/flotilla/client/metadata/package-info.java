/**
 * The client's metadata cache. Internal.
 *
 * <p>{@link io.flotilla.client.metadata.MetadataCache} fetches topics from any broker and applies leader hints.
 * {@link io.flotilla.client.metadata.TopicMetadata} has the merge rule: the higher metadata version wins for a topic's
 * id, partitions and settings, and the higher leader epoch wins for leaders.
 * {@link io.flotilla.client.metadata.OffsetFetcher} resolves positions to offsets at the leaders.
 */
@NullMarked
package io.flotilla.client.metadata;

import org.jspecify.annotations.NullMarked;

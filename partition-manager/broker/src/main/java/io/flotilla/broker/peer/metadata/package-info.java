/**
 * The calls that follow, change and describe the metadata.
 *
 * <p>A broker that is not a voter receives deltas ({@link io.flotilla.broker.peer.metadata.FollowedMetadata}). It sends a voter its
 * image's version and fingerprint; the fingerprint detects the same version from a diverged history. The voter looks for
 * that image in its {@code RecentImages} and sends a delta from it, or else a full image, but never an older one
 * ({@code MetadataUpdates}). A slow follower gets several versions as one delta. A delta that does not apply to the
 * follower's image ends the stream with an error in the log, and the next stream starts with a full image
 * ({@code MetadataReader}).
 *
 * <p>{@code ImageDelta.between} compares by reference first, since images share what did not change. With 1,000 topics of 10
 * partitions on three brokers, a new topic of 10 partitions costs 165 bytes for each follower and a new partition leader
 * 107, whereas a full image has 155,168 ({@code ImageDeltaTest}).
 */
@NullMarked
package io.flotilla.broker.peer.metadata;

import org.jspecify.annotations.NullMarked;

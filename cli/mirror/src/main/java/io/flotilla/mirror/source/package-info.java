/**
 * The cluster that a mirror reads, through Kafka's own client, which no other package uses. {@link
 * io.flotilla.mirror.source.SourceCluster} describes it, and a {@link io.flotilla.mirror.source.SourceReader} reads its committed
 * records. Every failure is a {@link io.flotilla.mirror.source.SourceException}.
 */
@NullMarked
package io.flotilla.mirror.source;

import org.jspecify.annotations.NullMarked;

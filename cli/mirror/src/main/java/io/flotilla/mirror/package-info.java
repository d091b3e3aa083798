/**
 * The commands of {@code flotilla mirror}, which copy topics from Kafka or another Flotilla cluster with their offsets (ADR 0047).
 * They are clients of both clusters. The <i>source</i> is read through {@code mirror.source}; the <i>target</i> is the cluster that the
 * usual connection options name.
 */
@NullMarked
package io.flotilla.mirror;

import org.jspecify.annotations.NullMarked;

/**
 * Sends raw Kafka requests and records the responses. A scenario talks to a broker through a {@code RecordingClient}.
 * All its clients share one {@code Recording}, which {@code ResponseFields} flattens into {@code Exchange}s that can be
 * compared with those of another cluster.
 *
 * <p>Threading: a recording and its clients are confined to the thread that runs their scenario.
 */
@NullMarked
package io.flotilla.suite.differential.wire;

import org.jspecify.annotations.NullMarked;

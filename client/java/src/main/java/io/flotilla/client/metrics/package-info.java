/**
 * Client metrics. Public API.
 *
 * <p>Producers and consumers report to a {@link io.flotilla.client.metrics.ClientMetrics}. The default does nothing and
 * costs almost nothing. {@link io.flotilla.client.metrics.MicrometerMetrics} forwards to a Micrometer registry, and is
 * the only class of the client that uses Micrometer. {@link io.flotilla.client.metrics.ClientMeter} lists the meters.
 */
@NullMarked
package io.flotilla.client.metrics;

import org.jspecify.annotations.NullMarked;

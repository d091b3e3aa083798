package io.flotilla.client.consumer;

import io.flotilla.client.metrics.ConsumerMetrics;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time between the application's polls.
 *
 * <p>Threading: confined to the thread that is using the consumer.
 */
public final class PollTimer {
    private final ConsumerMetrics metrics;
    private @Nullable Long returnedNanos;

    public PollTimer(ConsumerMetrics metrics) {
        this.metrics = metrics;
    }

    public void begin() {
        if (returnedNanos != null) {
            metrics.polledAfter(System.nanoTime() - returnedNanos);
        }
    }

    public void end() {
        returnedNanos = System.nanoTime();
    }
}

package io.flotilla.client.producer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.client.transport.BrokerCalls;
import io.flotilla.protocol.v1.InitProducerRequest;
import io.flotilla.protocol.v1.ProducerServiceGrpc;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Allocates producer ids with InitProducer: one that all partitions of a producer start with, and another whenever a
 * partition must restart its sequence.
 *
 * <p>Threading: thread-safe.
 */
final class ProducerIdSource {
    private final BrokerCalls calls;
    private final Duration timeout;

    @GuardedBy("this")
    private @Nullable CompletableFuture<ProducerIdAndEpoch> shared;

    ProducerIdSource(BrokerCalls calls, Duration timeout) {
        this.calls = calls;
        this.timeout = timeout;
    }

    /** Returns the id for partitions that this producer has not yet written to under it. */
    synchronized CompletableFuture<ProducerIdAndEpoch> shared() {
        if (shared == null || shared.isCompletedExceptionally()) {
            shared = allocate();
        }
        return shared;
    }

    /**
     * Makes new partitions start with another id. Call it when a partition's state is dropped. Otherwise its sequence
     * would restart at 0 under the same id, and new batches would be mistaken for duplicates.
     */
    synchronized void retireShared() {
        shared = null;
    }

    /** Allocates an unused id. */
    CompletableFuture<ProducerIdAndEpoch> allocate() {
        return calls.callAny(
                        ProducerServiceGrpc.getInitProducerMethod(), InitProducerRequest.getDefaultInstance(), timeout)
                .thenApply(response ->
                        new ProducerIdAndEpoch(response.getProducerId(), (short) response.getProducerEpoch()));
    }
}

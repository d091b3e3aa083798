package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.peer.metadata.MetadataClient;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Delays a response until the other brokers have the change too, because a client may send its next request to any of
 * them.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
final class ImagePropagation {
    private final int self;
    private final ClusterMetadata metadata;
    private final MetadataClient client;

    ImagePropagation(int self, ClusterMetadata metadata, MetadataClient client) {
        this.self = self;
        this.metadata = metadata;
        this.client = client;
    }

    /**
     * Waits until every broker that is not fenced has this broker's current image, for two seconds at most. Never fails.
     *
     * @return the ids of the brokers that have it
     */
    CompletableFuture<Set<Integer>> await() {
        MetadataImage image = metadata.image();
        Set<Integer> current = ConcurrentHashMap.newKeySet();
        current.add(self);
        return CompletableFuture.allOf(image.brokers().values().stream()
                        .filter(broker ->
                                broker.id() != self && !broker.status().isFenced())
                        .map(broker -> client.awaitImage(broker.id(), image).thenAccept(hasIt -> {
                            if (hasIt) {
                                current.add(broker.id());
                            }
                        }))
                        .toArray(CompletableFuture[]::new))
                .thenApply(all -> current);
    }

    /**
     * Returns the response when the changes of a request have ended and, if there were any, have reached the others.
     *
     * @param changes each completes with whether it succeeded
     */
    CompletableFuture<Response> respond(
            List<CompletableFuture<Boolean>> changes, boolean validateOnly, ApiMessage response) {
        return CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new))
                .thenCompose(ended -> !validateOnly && changes.stream().anyMatch(CompletableFuture::join)
                        ? await().thenApply(brokers -> Response.of(response))
                        : CompletableFuture.completedFuture(Response.of(response)));
    }
}

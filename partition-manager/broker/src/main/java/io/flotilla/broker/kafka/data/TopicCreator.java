package io.flotilla.broker.kafka.data;

import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Creates the missing topics that a Metadata request names. */
@FunctionalInterface
public interface TopicCreator {
    /** Creates nothing, for brokers without automatic topic creation. */
    TopicCreator NONE = names -> CompletableFuture.completedFuture(Map.of());

    /** Completes when all topics are created or have failed, with an error for each that failed. */
    CompletableFuture<Map<String, Errors>> create(Collection<String> names);
}

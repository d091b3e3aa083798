package io.flotilla.broker.kafka.data;

import io.flotilla.broker.fetch.Isolation;
import io.flotilla.broker.kafka.ListenerName;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;

/**
 * What a Fetch request says about its sender.
 *
 * @param rack its {@code client.rack}, empty if it has none
 * @param acceptsFollowers whether its version knows that followers serve reads
 */
record FetchingConsumer(
        String clientId, String rack, ListenerName listener, boolean acceptsFollowers, boolean readCommitted) {
    private static final int VERSION_WITH_RACKS = 11;
    static final byte READ_COMMITTED = 1;

    static FetchingConsumer of(FetchRequestData request, RequestContext context) {
        return new FetchingConsumer(
                context.clientId(),
                request.rackId(),
                context.listener(),
                context.version() >= VERSION_WITH_RACKS,
                request.isolationLevel() == READ_COMMITTED);
    }

    Isolation isolation() {
        return Isolation.of(!readCommitted);
    }

    /** Returns false for the clients that deliver a marker as a record, as far as their default client ids show. */
    boolean skipsMarkers() {
        return !clientId.startsWith("kafka-python-2.0.") && !clientId.endsWith("segmentio/kafka-go)");
    }
}

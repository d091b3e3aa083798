package io.flotilla.broker.kafka.data;

import io.flotilla.broker.kafka.ListenerName;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.Endpoint;
import io.flotilla.metadata.MetadataImage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The brokers that the clients of one listener can use, with their addresses on that listener. */
public final class KafkaNodes {
    private KafkaNodes() {}

    /**
     * One broker.
     *
     * @param rack null if it has none, as Kafka's messages want it
     */
    public record Node(
            int id, String host, int port, @Nullable String rack) {}

    /** Returns the brokers with this listener that are not fenced. A client would wait a long time for one that is down. */
    static List<Node> in(MetadataImage image, ListenerName listener) {
        return image.brokers().values().stream()
                .filter(broker -> !broker.status().isFenced())
                .flatMap(broker -> of(broker, listener).stream())
                .toList();
    }

    /** Returns empty for an unknown broker, and for one without this listener. The broker may be fenced. */
    public static Optional<Node> node(MetadataImage image, int id, ListenerName listener) {
        return image.broker(id).flatMap(broker -> of(broker, listener));
    }

    private static Optional<Node> of(BrokerRegistration broker, ListenerName listener) {
        return Optional.ofNullable(broker.kafkaListeners().get(listener.value()))
                .or(() -> listener.first() ? broker.kafka() : Optional.empty())
                .map(address -> node(broker, address));
    }

    private static Node node(BrokerRegistration broker, Endpoint address) {
        return new Node(
                broker.id(), address.host(), address.port(), broker.rack().isEmpty() ? null : broker.rack());
    }
}

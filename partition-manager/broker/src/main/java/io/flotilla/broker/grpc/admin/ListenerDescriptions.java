package io.flotilla.broker.grpc.admin;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.Listeners;
import io.flotilla.broker.config.listener.ClientListener;
import io.flotilla.broker.metrics.ListenerUsage;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.v1.BrokerListener;
import java.util.ArrayList;
import java.util.List;

/** Describes a broker's listeners for DescribeBroker. */
final class ListenerDescriptions {
    private ListenerDescriptions() {}

    static List<BrokerListener> of(BrokerConfig config, ListenerUsage usage) {
        Listeners bound = config.listeners();
        Listeners advertised = config.advertised();
        List<BrokerListener.Builder> all = new ArrayList<>();
        all.add(listener("GRPC", "grpc", bound.grpc())
                .setAdvertised(advertised.grpc().toString()));
        all.add(listener("INTERNAL", "raft", bound.internal())
                .setAdvertised(advertised.internal().toString()));
        for (int i = 0; i < bound.kafkaListeners().size(); i++) {
            ClientListener kafka = bound.kafkaListeners().get(i);
            all.add(listener(kafka.name(), "kafka", kafka.address())
                    .setAdvertised(advertised.kafkaListeners().get(i).address().toString())
                    .setContacted(usage.wasContacted(kafka.name()))
                    .setUsedForRecords(usage.wasUsedForRecords(kafka.name())));
        }
        bound.http().ifPresent(address -> all.add(listener("HTTP", "http", address)));
        bound.https().ifPresent(address -> all.add(listener("HTTPS", "https", address)));
        return all.stream().map(BrokerListener.Builder::build).toList();
    }

    private static BrokerListener.Builder listener(String name, String protocol, HostPort bound) {
        return BrokerListener.newBuilder().setName(name).setProtocol(protocol).setBound(bound.toString());
    }
}

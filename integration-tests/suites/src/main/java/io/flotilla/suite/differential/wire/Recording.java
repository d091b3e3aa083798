package io.flotilla.suite.differential.wire;

import io.flotilla.protocol.address.HostPort;
import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import io.flotilla.thirdparty.kafka.common.protocol.types.Struct;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The responses that one cluster gave in one scenario, and the connections on which they arrived. */
public final class Recording implements AutoCloseable {
    private final String name;
    private final List<HostPort> brokers;
    private final Map<ApiMessageType, ApiVersion> compared;
    private final List<RecordingClient> clients = new ArrayList<>();
    private final List<Supplier<Exchange>> exchanges = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final Map<Object, String> aliases = new HashMap<>();

    /**
     * @param name that of the scenario
     * @param brokers the addresses of the brokers 1, 2, …
     * @param compared the request versions that are sent to both clusters
     */
    public Recording(String name, List<HostPort> brokers, Map<ApiMessageType, ApiVersion> compared) {
        this.name = name;
        this.brokers = List.copyOf(brokers);
        this.compared = compared;
    }

    /** Opens a connection to a broker. The recording owns it. */
    public RecordingClient connect(int broker) throws IOException {
        RecordingClient client = new RecordingClient(this, brokers.get(broker - 1));
        clients.add(client);
        return client;
    }

    public String name() {
        return name;
    }

    public List<Integer> brokerIds() {
        return IntStream.rangeClosed(1, brokers.size()).boxed().toList();
    }

    /** Compares a value that each cluster chooses for itself, such as a member id, by the name that it gets here. */
    public void alias(Object value, String alias) {
        aliases.putIfAbsent(value, alias);
    }

    /** Remembers the id of a topic. A recreated topic gets a different alias. */
    public void topicCreated(String topic, Uuid id) {
        alias(id, topicIds.put(topic, id) == null ? topic : topic + ", recreated");
    }

    /** Notes that the scenario did not run as written. This fails the suite, whichever cluster it concerns. */
    public void fail(String failure) {
        failures.add(failure);
    }

    public List<String> failures() {
        return failures;
    }

    /** Flattens the responses. That happens last, because a member id gets its alias after its first response. */
    public List<Exchange> exchanges() {
        return exchanges.stream().map(Supplier::get).toList();
    }

    Optional<ApiVersion> compared(ApiMessageType type) {
        return Optional.ofNullable(compared.get(type));
    }

    Optional<Uuid> topicId(String topic) {
        return Optional.ofNullable(topicIds.get(topic));
    }

    void add(Exchange exchange) {
        exchanges.add(() -> exchange);
    }

    void add(
            ApiMessageType type,
            String request,
            int version,
            int responseVersion,
            ByteBuffer response,
            Set<String> arbitrary) {
        Struct struct = type.responseSchemas()[responseVersion].read(response);
        long receivedAtMillis = System.currentTimeMillis();
        exchanges.add(() -> {
            Map<String, String> fields = new ResponseFields(aliases, brokers, arbitrary, receivedAtMillis).of(struct);
            if (response.hasRemaining()) {
                fields.put("bytes after the response", Integer.toString(response.remaining()));
            }
            return new Exchange(request, version, fields);
        });
    }

    @Override
    public void close() throws IOException {
        for (RecordingClient client : clients) {
            client.disconnect();
        }
    }
}

package io.flotilla.suite.differential;

import io.flotilla.cluster.Awaiting;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsResponseData;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfigCollection;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsResponseData;
import io.flotilla.thirdparty.kafka.common.message.ListOffsetsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.flotilla.thirdparty.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.flotilla.thirdparty.kafka.common.message.ListOffsetsResponseData;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.MetadataResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import io.flotilla.thirdparty.kafka.common.protocol.ByteBufferAccessor;
import io.flotilla.thirdparty.kafka.common.protocol.types.Struct;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A scenario's connection to one of the two clusters. It records the responses for the comparison. */
final class RecordingClient implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(30);
    private static final int ANY = 1;

    private final HostPort address;
    private final Map<ApiMessageType, ApiVersion> compared;
    private final List<Exchange> exchanges = new ArrayList<>();
    private final Map<String, Uuid> topics = new HashMap<>();
    private RawConnection rawConnection;

    /** @param compared the request versions that are sent to both clusters */
    RecordingClient(HostPort address, Map<ApiMessageType, ApiVersion> compared) throws IOException {
        this.address = address;
        this.compared = compared;
        this.rawConnection = new RawConnection(address);
    }

    /** Returns the APIs that a broker supports, with their version ranges. */
    static Map<ApiMessageType, ApiVersion> offeredAt(HostPort address) throws IOException {
        try (RecordingClient recordingClient = new RecordingClient(address, Map.of())) {
            Map<ApiMessageType, ApiVersion> offered = new HashMap<>();
            recordingClient
                    .callUnrecorded(0, new ApiVersionsRequestData(), new ApiVersionsResponseData())
                    .apiKeys()
                    .forEach(range -> offered.put(ApiMessageType.fromApiKey(range.apiKey()), range));
            return offered;
        }
    }

    List<Exchange> exchanges() {
        return exchanges;
    }

    /** Returns the versions of an API that are sent to both clusters, oldest first. */
    int[] versions(ApiMessageType type) {
        ApiVersion range = compared.get(type);
        int oldest = range == null ? 0 : Math.max(range.minVersion(), type.lowestSupportedVersion());
        return range == null
                ? new int[0]
                : IntStream.rangeClosed(oldest, range.maxVersion()).toArray();
    }

    /**
     * Sends a request and records the response.
     *
     * @param special names the test case
     */
    void call(String special, int version, ApiMessage request) throws IOException {
        ApiMessageType type = ApiMessageType.fromApiKey(request.apiKey());
        var unused = callRaw(type, special, version, version, RawConnection.bytesOf(request, version));
    }

    /**
     * Sends a request, records the response, and also returns it for use in later requests.
     *
     * @param response the message into which the response is read
     */
    <A extends ApiMessage> A call(String special, int version, ApiMessage request, A response) throws IOException {
        ApiMessageType type = ApiMessageType.fromApiKey(request.apiKey());
        ByteBuffer bytes = callRaw(type, special, version, version, RawConnection.bytesOf(request, version))
                .orElseThrow(() -> new IOException(address + " closed the connection after " + request));
        response.read(new ByteBufferAccessor(bytes), (short) version);
        return response;
    }

    /**
     * Sends a body that Kafka's message classes cannot produce, or one with a wrong version in its header.
     *
     * @param responseVersion the version in which the response is read
     * @return the response's bytes, or empty if the broker closed the connection or did not respond
     */
    Optional<ByteBuffer> callRaw(ApiMessageType type, String special, int version, int responseVersion, ByteBuffer body)
            throws IOException {
        rawConnection.send(type.apiKey(), version, type.requestHeaderVersion((short) version), body);
        Optional<ByteBuffer> response = Optional.empty();
        String silence = "closed";
        try {
            response = rawConnection.receive(type.responseHeaderVersion((short) responseVersion));
        } catch (SocketTimeoutException waited) {
            silence = "silent";
        }
        exchanges.add(new Exchange(
                type.name + ": " + special,
                version,
                response.isPresent()
                        ? fields(type, responseVersion, response.get().duplicate())
                        : Map.of("connection", silence)));
        if (response.isEmpty()) {
            reconnect();
        }
        return response;
    }

    private static Map<String, String> fields(ApiMessageType type, int version, ByteBuffer response) {
        Struct struct = type.responseSchemas()[version].read(response);
        Map<String, String> fields = ResponseFields.of(struct);
        if (response.hasRemaining()) {
            fields.put("bytes behind the answer", Integer.toString(response.remaining()));
        }
        return fields;
    }

    /** Sends a request that has no response. */
    void send(int version, ApiMessage request) throws IOException {
        ApiMessageType type = ApiMessageType.fromApiKey(request.apiKey());
        rawConnection.send(
                type.apiKey(),
                version,
                type.requestHeaderVersion((short) version),
                RawConnection.bytesOf(request, version));
    }

    /** Sends a request whose response the scenario needs but that is not compared. */
    <A extends ApiMessage> A callUnrecorded(int version, ApiMessage request, A response) throws IOException {
        send(version, request);
        ApiMessageType type = ApiMessageType.fromApiKey(request.apiKey());
        ByteBuffer bytes = rawConnection
                .receive(type.responseHeaderVersion((short) version))
                .orElseThrow(() -> new IOException(address + " closed the connection after " + request));
        response.read(new ByteBufferAccessor(bytes), (short) version);
        return response;
    }

    private void reconnect() throws IOException {
        rawConnection.close();
        rawConnection = new RawConnection(address);
    }

    /** Creates a topic with unlimited retention, and waits until it accepts writes. */
    void create(String topic, int partitions) throws IOException {
        CreatableTopicConfigCollection settings = new CreatableTopicConfigCollection();
        settings.add(new CreatableTopicConfig().setName("retention.ms").setValue("-1"));
        CreatableTopicCollection wanted = new CreatableTopicCollection();
        wanted.add(new CreatableTopic()
                .setName(topic)
                .setNumPartitions(partitions)
                .setReplicationFactor((short) 1)
                .setConfigs(settings));
        var made = callUnrecorded(7, new CreateTopicsRequestData().setTopics(wanted), new CreateTopicsResponseData())
                .topics()
                .find(topic);
        if (made.errorCode() != 0) {
            throw new IOException(address + " does not create " + topic + ": " + made);
        }
        topics.put(topic, made.topicId());
        await(topic + " to be led", () -> isLed(topic, partitions) && isInMetadata(topic));
    }

    private boolean isLed(String topic, int partitions) throws IOException {
        ListOffsetsTopic asked = new ListOffsetsTopic().setName(topic);
        for (int partition = 0; partition < partitions; partition++) {
            asked.partitions()
                    .add(new ListOffsetsPartition().setPartitionIndex(partition).setTimestamp(-1));
        }
        return callUnrecorded(
                        ANY,
                        new ListOffsetsRequestData().setReplicaId(-1).setTopics(List.of(asked)),
                        new ListOffsetsResponseData())
                .topics()
                .get(0)
                .partitions()
                .stream()
                .allMatch(partition -> partition.errorCode() == 0);
    }

    /** Returns whether Metadata responses show the topic as available. Its leaders may be ready earlier. */
    private boolean isInMetadata(String topic) throws IOException {
        return callUnrecorded(
                        ANY,
                        new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(topic))),
                        new MetadataResponseData())
                .topics()
                .find(topic)
                .partitions()
                .stream()
                .allMatch(partition -> partition.errorCode() == 0);
    }

    /** A condition to wait for. */
    @FunctionalInterface
    interface Condition {
        boolean holds() throws IOException;
    }

    /** @param expectation completes the sentence "waited 30 s for …" */
    void await(String expectation, Condition condition) {
        Awaiting.until(
                READY_TIMEOUT,
                expectation,
                () -> {
                    try {
                        return condition.holds();
                    } catch (IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                },
                () -> "errors of " + address);
    }

    /** Returns the id of a topic created by {@link #create}, and an unknown id for any other name. */
    Uuid idOf(String topic) {
        return topics.getOrDefault(topic, new Uuid(1, topic.hashCode()));
    }

    @Override
    public void close() throws IOException {
        rawConnection.close();
    }
}

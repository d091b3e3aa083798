package io.flotilla.suite.differential.wire;

import io.flotilla.cluster.Awaiting;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsResponseData;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import io.flotilla.thirdparty.kafka.common.protocol.ByteBufferAccessor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A scenario's connection to one broker. Each recorded response has a label, which names the test case and is the same
 * on both clusters.
 */
public final class RecordingClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Recording recording;
    private final HostPort address;
    private RawConnection connection;
    private Set<String> arbitrary = Set.of();

    RecordingClient(Recording recording, HostPort address) throws IOException {
        this.recording = recording;
        this.address = address;
        this.connection = new RawConnection(address);
    }

    /** Returns the APIs that a broker supports, with their version ranges. */
    public static Map<ApiMessageType, ApiVersion> offeredAt(HostPort address) throws IOException {
        try (Recording recording = new Recording("versions", List.of(address), Map.of())) {
            Map<ApiMessageType, ApiVersion> offered = new HashMap<>();
            recording
                    .connect(1)
                    .callUnrecorded(0, new ApiVersionsRequestData(), new ApiVersionsResponseData())
                    .apiKeys()
                    .forEach(range -> offered.put(ApiMessageType.fromApiKey(range.apiKey()), range));
            return offered;
        }
    }

    public Recording recording() {
        return recording;
    }

    /** Opens another connection, which shares this one's recording and arbitrary fields. */
    public RecordingClient connect(int broker) throws IOException {
        RecordingClient other = recording.connect(broker);
        other.arbitrary = arbitrary;
        return other;
    }

    /**
     * Names the fields whose values the cluster is free to choose in the responses from now on. Only their presence is
     * compared, or the length of a list.
     */
    public void setArbitrary(String... fields) {
        arbitrary = Set.of(fields);
    }

    /** Returns the versions of an API that are sent to both clusters, oldest first. */
    public int[] versions(ApiMessageType type) {
        return recording
                .compared(type)
                .map(range -> IntStream.rangeClosed(
                                Math.max(range.minVersion(), type.lowestSupportedVersion()), range.maxVersion())
                        .toArray())
                .orElse(new int[0]);
    }

    /** Returns the id of a topic that the scenario has created, and an unknown id for any other name. */
    public Uuid idOf(String topic) {
        return recording.topicId(topic).orElse(new Uuid(1, topic.hashCode()));
    }

    /** Sends a request in the newest version and records the response. Does nothing if Flotilla lacks the API. */
    public void call(String label, ApiMessage request) throws IOException {
        Optional<ApiVersion> range = recording.compared(typeOf(request));
        if (range.isPresent()) {
            call(label, range.get().maxVersion(), request);
        }
    }

    /** Sends a request and records the response. */
    public void call(String label, int version, ApiMessage request) throws IOException {
        callRaw(typeOf(request), label, version, version, RawConnection.bytesOf(request, version));
    }

    /**
     * Sends a request, records the response, and also returns it for use in later requests.
     *
     * @param response the message into which the response is read
     */
    public <A extends ApiMessage> A call(String label, int version, ApiMessage request, A response) throws IOException {
        record(label, version, callUnrecorded(version, request, response));
        return response;
    }

    /**
     * Sends a body that Kafka's message classes cannot produce, or one with a wrong version in its header.
     *
     * @param responseVersion the version in which the response is read
     */
    public void callRaw(ApiMessageType type, String label, int version, int responseVersion, ByteBuffer body)
            throws IOException {
        connection.send(type.apiKey(), version, type.requestHeaderVersion((short) version), body);
        String request = type.name + ": " + label;
        String state = "closed";
        try {
            Optional<ByteBuffer> response = connection.receive(type.responseHeaderVersion((short) responseVersion));
            if (response.isPresent()) {
                recording.add(type, request, version, responseVersion, response.get(), arbitrary);
                return;
            }
        } catch (SocketTimeoutException waited) {
            state = "silent";
        }
        recording.add(new Exchange(request, version, Map.of("connection", state)));
        connection.close();
        connection = new RawConnection(address);
    }

    /** Sends a request whose response the scenario needs but that is not compared. */
    public <A extends ApiMessage> A callUnrecorded(int version, ApiMessage request, A response) throws IOException {
        send(version, request);
        return receive(version, response);
    }

    /** Repeats a request until its response is the expected one, and records that. A timeout fails the suite. */
    public <A extends ApiMessage> void callUntil(
            String label, int version, ApiMessage request, A response, Predicate<A> expected) throws IOException {
        await(typeOf(request).name + ": " + label, () -> expected.test(callUnrecorded(version, request, response)));
        record(label, version, response);
    }

    /** Sends a request without waiting for a response. */
    public void send(int version, ApiMessage request) throws IOException {
        ApiMessageType type = typeOf(request);
        connection.send(
                type.apiKey(),
                version,
                type.requestHeaderVersion((short) version),
                RawConnection.bytesOf(request, version));
    }

    /** Reads the response to the last request into the given message, without recording it. */
    public <A extends ApiMessage> A receive(int version, A response) throws IOException {
        ApiMessageType type = typeOf(response);
        ByteBuffer bytes = connection
                .receive(type.responseHeaderVersion((short) version))
                .orElseThrow(() -> new IOException(address + " closed the connection after a " + type.name));
        response.read(new ByteBufferAccessor(bytes), (short) version);
        return response;
    }

    /** Records a response that was received earlier. */
    public void record(String label, int version, ApiMessage response) {
        ApiMessageType type = typeOf(response);
        recording.add(
                type, type.name + ": " + label, version, version, RawConnection.bytesOf(response, version), arbitrary);
    }

    /** Records a fact that the scenario has derived from responses, as a field named {@code value}. */
    public void note(ApiMessageType type, String label, Object value) {
        recording.add(new Exchange(type.name + ": " + label, 0, Map.of("value", value.toString())));
    }

    /** A condition to wait for. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws IOException;
    }

    /** Polls for up to 20 seconds. */
    public void await(String expectation, Condition condition) throws IOException {
        await(TIMEOUT, expectation, condition);
    }

    /**
     * Polls until the condition holds. After a timeout the scenario goes on, so that its remaining responses show what
     * went wrong, and the suite fails.
     *
     * @param expectation completes the sentence "waited 20 s for …"
     */
    public void await(Duration timeout, String expectation, Condition condition) throws IOException {
        try {
            Awaiting.until(timeout, expectation, () -> holds(condition), () -> "it did not happen at " + address);
        } catch (UncheckedIOException failure) {
            throw new IOException("failed while waiting for " + expectation, failure);
        } catch (IllegalStateException timedOut) {
            recording.fail(String.valueOf(timedOut.getMessage()));
        }
    }

    private static boolean holds(Condition condition) {
        try {
            return condition.holds();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static ApiMessageType typeOf(ApiMessage message) {
        return ApiMessageType.fromApiKey(message.apiKey());
    }

    void disconnect() throws IOException {
        connection.close();
    }
}

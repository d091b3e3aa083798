package io.flotilla.client.metadata;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.metadata.TopicMetadata.PartitionLeader;
import io.flotilla.client.transport.BrokerCalls;
import io.flotilla.client.transport.EventLoop;
import io.flotilla.client.transport.Failure;
import io.flotilla.client.transport.LeaderHint;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.v1.BrokerEndpoint;
import io.flotilla.protocol.v1.DescribeTopicsRequest;
import io.flotilla.protocol.v1.DescribeTopicsResponse;
import io.flotilla.protocol.v1.PartitionDescription;
import io.flotilla.protocol.v1.TopicDescription;
import io.flotilla.protocol.v1.TopicServiceGrpc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One fetch of a topic's metadata. It tries one broker after another until a response is at least as new as the cached
 * metadata. A broker that is cut off from the metadata group does not know newer topics, so several brokers must report
 * a topic missing.
 *
 * <p>Threading: its steps run one after another on the client's event loop, so it needs no lock.
 */
final class TopicMetadataFetch {
    /** This many brokers that report the topic missing are unlikely to all be cut off. */
    private static final int NOT_FOUND_MAX = 3;

    private final ClientSettings settings;
    private final BrokerCalls calls;
    private final EventLoop loop;
    private final String name;
    private final Optional<TopicMetadata> known;
    private final List<BrokerAddress> brokers;
    private final CompletableFuture<Result> result = new CompletableFuture<>();

    /** The response of a lagging broker, which is used if no other broker responds. */
    private @Nullable Result older;

    private int notFoundCount;
    private @Nullable LogException notFound;
    private @Nullable LogException untrusted;

    /** A topic's metadata, and the broker that returned it. */
    record Result(BrokerAddress from, TopicMetadata topic) {}

    TopicMetadataFetch(
            ClientSettings settings, BrokerCalls calls, EventLoop loop, String name, Optional<TopicMetadata> known) {
        this.settings = settings;
        this.calls = calls;
        this.loop = loop;
        this.name = name;
        this.known = known;
        this.brokers = calls.brokers().candidates();
    }

    /** Fails with UNKNOWN_TOPIC, or with the last broker's error if none responds. */
    CompletableFuture<Result> send() {
        send(0);
        return result;
    }

    private void send(int next) {
        BrokerAddress broker = brokers.get(next);
        DescribeTopicsRequest request =
                DescribeTopicsRequest.newBuilder().addNames(name).build();
        // Brokers serve this from memory, so a slower broker is not worth waiting for.
        var response =
                calls.call(broker, TopicServiceGrpc.getDescribeTopicsMethod(), request, settings.leaderCheckInterval());
        loop.after(response, (described, thrown) -> {
            if (described != null) {
                onResponse(next, described);
            } else if (thrown != null) {
                failed(next, BrokerCalls.failureOf(thrown, broker));
            }
        });
    }

    private void failed(int index, Failure failure) {
        boolean missing = failure.code() == ErrorCode.UNKNOWN_TOPIC;
        if (failure.isCertificateError()) {
            untrusted = failure.cause();
        } else if (!missing && !failure.code().retriable()) {
            result.completeExceptionally(failure.cause());
            return;
        }
        calls.brokers().failed(brokers.get(index));
        if (missing) {
            notFoundCount++;
            notFound = failure.cause();
        }
        if (index + 1 < brokers.size() && notFoundCount < NOT_FOUND_MAX) {
            send(index + 1);
        } else if (notFound != null) {
            result.completeExceptionally(notFound);
        } else if (older != null) {
            result.complete(older);
        } else if (untrusted != null) {
            result.completeExceptionally(untrusted);
        } else {
            result.completeExceptionally(failure.cause());
        }
    }

    private void onResponse(int index, DescribeTopicsResponse response) {
        BrokerAddress from = brokers.get(index);
        Map<Integer, BrokerAddress> endpoints = new HashMap<>();
        for (BrokerEndpoint endpoint : response.getBrokersList()) {
            LeaderHint.address(endpoint).ifPresent(address -> endpoints.put(endpoint.getBrokerId(), address));
        }
        calls.brokers().update(response.getMetadataVersion(), endpoints.values());
        Optional<TopicMetadata> topic = response.getTopicsList().stream()
                .filter(description -> description.getName().equals(name))
                .map(description -> metadataOf(response.getMetadataVersion(), description, endpoints))
                .findFirst();
        if (topic.isEmpty()) {
            failed(index, Failure.of(ErrorCode.UNKNOWN_TOPIC, "broker " + from + " knows no topic " + name));
        } else if (known.filter(topic.get()::isOlderThan).isPresent() && index + 1 < brokers.size()) {
            // Other brokers may have newer metadata, whereas this one would keep returning the old.
            calls.brokers().failed(from);
            older = new Result(from, topic.get());
            send(index + 1);
        } else {
            result.complete(new Result(from, topic.get()));
        }
    }

    private static TopicMetadata metadataOf(
            long metadataVersion, TopicDescription description, Map<Integer, BrokerAddress> brokers) {
        List<PartitionLeader> leaders = new ArrayList<>();
        for (PartitionDescription partition : description.getPartitionsList()) {
            leaders.add(new PartitionLeader(
                    partition.getLeaderEpoch(),
                    partition.hasLeaderBrokerId()
                            ? Optional.ofNullable(brokers.get(partition.getLeaderBrokerId()))
                            : Optional.empty()));
        }
        Map<String, String> config = new HashMap<>(description.getDefaultsMap());
        config.putAll(description.getConfigMap());
        return new TopicMetadata(metadataVersion, description.getName(), description.getTopicId(), config, leaders);
    }
}

package io.flotilla.broker.kafka.data;

import io.flotilla.broker.fetch.FetchService;
import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.ListenerName;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.produce.ByteBudget;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.QuotaKey;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchPartition;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData.FetchTopic;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.LeaderIdAndEpoch;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.NodeEndpoint;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData.PartitionData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Handles Fetch. Every requested partition is in the response, even without records, because the Java consumer discards other
 * responses. Fetch sessions are not supported, so each request names all its partitions.
 */
public final class FetchHandler implements Handler<FetchRequestData> {
    private static final int NO_SESSION = 0;
    private static final int NO_EPOCH = 0;
    private static final int END_OF_SESSION = -1;
    private static final int VERSION_WITH_TOPIC_IDS = 13;
    private static final int VERSION_WITH_LEADERS = 16;

    /** Throttling is capped and ends with the connection, so a client that is further over its quota gets no records. */
    private static final int OWED_MILLIS_MAX = 20_000;

    private final ClusterMetadata metadata;
    private final FetchService service;
    private final ReplicaSelector selector;
    private final ByteBudget budget;
    private final int bytesMax;
    private final ScheduledExecutorService timer;
    private final Executor readers;

    /**
     * @param budget limits the bytes in memory that clients have not read yet
     * @param bytesMax largest response, except that its first batch may be larger
     */
    public FetchHandler(
            ClusterMetadata metadata,
            FetchService service,
            ReplicaSelector selector,
            ByteBudget budget,
            int bytesMax,
            ScheduledExecutorService timer,
            Executor readers) {
        this.metadata = metadata;
        this.service = service;
        this.selector = selector;
        this.budget = budget;
        this.bytesMax = bytesMax;
        this.timer = timer;
        this.readers = readers;
    }

    @Override
    public CompletableFuture<Response> handle(FetchRequestData request, RequestContext context) {
        if (request.sessionEpoch() != NO_EPOCH && request.sessionEpoch() != END_OF_SESSION) {
            return CompletableFuture.completedFuture(
                    Response.of(new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code())));
        }
        int owedMillis = context.charge(QuotaKey.CONSUMER_BYTE_RATE, 0);
        if (owedMillis > OWED_MILLIS_MAX) { // the only empty response that consumers accept
            return CompletableFuture.completedFuture(
                    Response.of(new FetchResponseData().setThrottleTimeMs(owedMillis)));
        }
        MetadataImage image = metadata.image();
        FetchResponseData response = new FetchResponseData().setSessionId(NO_SESSION);
        FetchingConsumer consumer = FetchingConsumer.of(request, context);
        List<Asked> asked = new ArrayList<>();
        for (FetchTopic topic : request.topics()) {
            if (topic.partitions().isEmpty()) {
                continue;
            }
            FetchableTopicResponse topicResponse =
                    new FetchableTopicResponse().setTopic(topic.topic()).setTopicId(topic.topicId());
            response.responses().add(topicResponse);
            for (FetchPartition partition : distinctPartitions(topic)) {
                try {
                    PartitionName name = resolve(image, topic, partition.partition(), context);
                    asked.add(new Asked(
                            topicResponse, new PartitionFetch(service, selector, consumer, name, partition, budget)));
                } catch (Refused refused) {
                    topicResponse
                            .partitions()
                            .add(PartitionFetch.errorResponse(partition.partition(), DataErrors.ofRead(refused)));
                }
            }
        }
        MultiPartitionFetch fetching = new MultiPartitionFetch(
                asked.stream().map(Asked::fetch).toList(),
                request.minBytes(),
                Math.min(
                        Math.min(request.maxBytes(), bytesMax),
                        context.throttle().fetchBytesMax(context.requester())),
                budget,
                readers);
        // A closing consumer requests no partitions, and waits for the response.
        CompletableFuture<Void> found = fetching.start(
                timer, asked.isEmpty() ? 0 : Math.min(request.maxWaitMs(), FetchService.WAIT_MAX.toMillis()));
        Runnable close = () -> asked.forEach(each -> each.fetch().close());
        CompletableFuture<Response> responded = found.thenCompose(done -> confirmed(asked))
                .thenApply(sure -> {
                    asked.forEach(each -> addToResponse(each, response, context));
                    response.setThrottleTimeMs(context.charge(QuotaKey.CONSUMER_BYTE_RATE, fetching.bytesFound()));
                    return Response.of(response, close);
                });
        var unused = responded.whenComplete((done, failure) -> {
            if (failure != null && !found.cancel(false)) { // nobody receives the records
                close.run();
            }
        });
        return responded;
    }

    /** A partition that is named twice is read once, as its last entry asks. */
    private static Collection<FetchPartition> distinctPartitions(FetchTopic topic) {
        Map<Integer, FetchPartition> byNumber = new LinkedHashMap<>();
        topic.partitions().forEach(partition -> byNumber.put(partition.partition(), partition));
        return byNumber.values();
    }

    /**
     * Binds the partition to its topic's id, so that a fetch that waits never continues in a recreated topic.
     *
     * @throws Refused if the partition does not exist, or the client may not read it
     */
    private static PartitionName resolve(MetadataImage image, FetchTopic topic, int partition, RequestContext context) {
        PartitionName name = context.version() >= VERSION_WITH_TOPIC_IDS
                ? RequestedPartition.of(image, topic.topicId(), partition)
                : new PartitionName(topic.topic(), partition);
        context.authorizer().requireOnTopic(Operation.READ, name.topic(), topic.topicId());
        return name.boundTo(name.idIn(image).topicId());
    }

    /** A partition and its topic's entry in the response. */
    private record Asked(FetchableTopicResponse place, PartitionFetch fetch) {}

    private static CompletableFuture<Void> confirmed(List<Asked> asked) {
        return CompletableFuture.allOf(
                asked.stream().map(each -> each.fetch().confirm()).toArray(CompletableFuture[]::new));
    }

    private void addToResponse(Asked asked, FetchResponseData response, RequestContext context) {
        PartitionData data = asked.fetch().toResponse();
        asked.place().partitions().add(data);
        if (context.version() >= VERSION_WITH_LEADERS) {
            asked.fetch()
                    .notLeader()
                    .ifPresent(other -> name(asked.fetch().name(), other, context.listener(), data, response));
        }
    }

    private void name(
            PartitionName partition,
            NotLeader elsewhere,
            ListenerName listener,
            PartitionData data,
            FetchResponseData response) {
        LeaderHint.of(metadata.image(), partition, elsewhere, listener).ifPresent(hint -> {
            KafkaNodes.Node leader = hint.node();
            data.setCurrentLeader(
                    new LeaderIdAndEpoch().setLeaderId(leader.id()).setLeaderEpoch(hint.epoch()));
            if (response.nodeEndpoints().find(leader.id()) == null) {
                response.nodeEndpoints()
                        .add(new NodeEndpoint()
                                .setNodeId(leader.id())
                                .setHost(leader.host())
                                .setPort(leader.port())
                                .setRack(leader.rack()));
            }
        });
    }
}

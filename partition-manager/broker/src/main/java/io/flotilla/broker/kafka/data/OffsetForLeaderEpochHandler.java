package io.flotilla.broker.kafka.data;

import io.flotilla.broker.fetch.FetchService;
import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import io.flotilla.protocol.error.LogException;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochResponseData;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import io.flotilla.thirdparty.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles OffsetForLeaderEpoch: returns the end offset of a leader epoch, which consumers use to detect truncation. */
public final class OffsetForLeaderEpochHandler implements Handler<OffsetForLeaderEpochRequestData> {
    private final FetchService service;

    public OffsetForLeaderEpochHandler(FetchService service) {
        this.service = service;
    }

    @Override
    public CompletableFuture<Response> handle(OffsetForLeaderEpochRequestData request, RequestContext context) {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        for (OffsetForLeaderTopic topic : request.topics()) {
            OffsetForLeaderTopicResult topicResponse = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            topic.partitions()
                    .forEach(partition ->
                            topicResponse.partitions().add(endOf(topic.topic(), partition, context.authorizer())));
            response.topics().add(topicResponse);
        }
        return CompletableFuture.completedFuture(Response.of(response));
    }

    private EpochEndOffset endOf(String topic, OffsetForLeaderPartition asked, RequestAuthorizer authorizer) {
        EpochEndOffset result = new EpochEndOffset().setPartition(asked.partition());
        try {
            if (!authorizer.allowsWithoutAudit(Operation.CLUSTER_ACTION, Resource.CLUSTER)) {
                authorizer.require(Operation.DESCRIBE, Resource.topic(topic));
            }
            Partition leading = service.leading(new PartitionName(topic, asked.partition()));
            Optional<Errors> mismatch = LeaderEpochCheck.mismatch(leading, asked.currentLeaderEpoch());
            if (mismatch.isPresent()) {
                result.setErrorCode(mismatch.get().code());
            } else if (asked.leaderEpoch() >= 0) { // a negative epoch has no end offset
                leading.endOfEpoch(asked.leaderEpoch())
                        .ifPresent(end -> result.setLeaderEpoch(end.epoch()).setEndOffset(end.endOffset()));
            }
        } catch (LogException refused) {
            result.setErrorCode(DataErrors.ofRead(refused).code());
        }
        return result;
    }
}

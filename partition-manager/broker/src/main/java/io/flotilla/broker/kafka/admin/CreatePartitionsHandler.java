package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.Handler;
import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.broker.kafka.RequestContext;
import io.flotilla.broker.kafka.Response;
import io.flotilla.broker.topic.TopicAdmin;
import io.flotilla.metadata.MetadataCommand.AddPartitions;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.access.Operation;
import io.flotilla.metadata.access.Resource;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.thirdparty.kafka.common.message.CreatePartitionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import io.flotilla.thirdparty.kafka.common.message.CreatePartitionsResponseData;
import io.flotilla.thirdparty.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Handles CreatePartitions: adds partitions to topics. */
public final class CreatePartitionsHandler implements Handler<CreatePartitionsRequestData> {
    private final TopicAdmin topics;

    public CreatePartitionsHandler(TopicAdmin topics) {
        this.topics = topics;
    }

    @Override
    public CompletableFuture<Response> handle(CreatePartitionsRequestData request, RequestContext context) {
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        List<CompletableFuture<?>> changes = new ArrayList<>();
        List<CreatePartitionsTopic> topics =
                DuplicateNames.filter(request.topics(), CreatePartitionsTopic::name, (name, refusal) -> {
                    CreatePartitionsTopicResult result = new CreatePartitionsTopicResult().setName(name);
                    response.results().add(result);
                    var unused = fill(result, refusal);
                });
        for (CreatePartitionsTopic topic : topics) {
            CreatePartitionsTopicResult result = new CreatePartitionsTopicResult().setName(topic.name());
            response.results().add(result);
            changes.add(grow(topic, request.validateOnly(), context.authorizer())
                    .handle((grown, failure) -> fill(result, failure)));
        }
        return CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new))
                .thenApply(done -> Response.of(response));
    }

    private CompletableFuture<Topic> grow(
            CreatePartitionsTopic topic, boolean onlyPlanned, RequestAuthorizer authorizer) {
        try {
            authorizer.require(Operation.ALTER, Resource.topic(topic.name()));
            if (topic.assignments() != null) {
                throw new Refused(
                        ErrorCode.INVALID_REQUEST,
                        "the brokers of the new partitions of '" + topic.name() + "' are named, and the cluster chooses"
                                + " them by rack and room; leave the assignments out");
            }
            AddPartitions command = new AddPartitions(topic.name(), topic.count());
            return onlyPlanned
                    ? CompletableFuture.completedFuture(topics.plan(command, CreatePartitionsHandler::grown))
                    : topics.change(command, CreatePartitionsHandler::grown);
        } catch (LogException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    private static Topic grown(Outcome outcome) {
        return outcome.resultAs(Result.PartitionsAdded.class).topic();
    }

    private static @Nullable Void fill(CreatePartitionsTopicResult result, @Nullable Throwable failure) {
        if (failure != null) {
            result.setErrorCode(AdminErrors.of(failure).code()).setErrorMessage(AdminErrors.messageOf(failure));
        }
        return null;
    }
}

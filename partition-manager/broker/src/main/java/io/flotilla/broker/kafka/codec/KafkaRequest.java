package io.flotilla.broker.kafka.codec;

import io.flotilla.thirdparty.kafka.common.message.ApiVersionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData.TopicProduceData;
import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import java.util.Optional;

/**
 * One decoded request.
 *
 * @param version the API version of the request and its response
 * @param correlationId matches the response to the request
 * @param clientId empty if the client sent none
 * @param readable false for an ApiVersions request of an unknown version, whose {@code body} is empty
 */
public record KafkaRequest(
        Api api, short version, int correlationId, String clientId, ApiMessage body, boolean readable) {
    /** Returns the number of batches in a Produce request, and 0 for any other. */
    public int batchCount() {
        int count = 0;
        if (body instanceof ProduceRequestData produce) {
            for (TopicProduceData topic : produce.topicData()) {
                count += topic.partitionData().size();
            }
        }
        return count;
    }

    /** Returns the client library and its version, if this request reports them (KIP-511). */
    public Optional<String> clientSoftware() {
        return body instanceof ApiVersionsRequestData versions
                        && !versions.clientSoftwareName().isEmpty()
                ? Optional.of(versions.clientSoftwareName() + "/" + versions.clientSoftwareVersion())
                : Optional.empty();
    }
}

package io.flotilla.broker.kafka.codec;

import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;

/**
 * One decoded request.
 *
 * @param version the API version of the request and its response
 * @param correlationId matches the response to the request
 * @param clientId empty if the client sent none
 * @param readable false for an ApiVersions request of an unknown version, whose {@code body} is empty
 */
public record KafkaRequest(
        Api api, short version, int correlationId, String clientId, ApiMessage body, boolean readable) {}

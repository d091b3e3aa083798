package io.flotilla.broker.kafka.admin;

import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.metadata.access.Operation;

/** The types of resources that have settings, by Kafka's codes. */
final class ConfigResources {
    static final byte TOPIC = 2;
    static final byte BROKER = 4;

    private ConfigResources() {}

    /**
     * Requires a permission on the topic, or on the cluster for a broker. Other types have no settings here.
     *
     * @throws io.flotilla.protocol.error.Refused NOT_AUTHORIZED without it
     */
    static void require(RequestAuthorizer authorizer, Operation operation, byte kind, String name) {
        if (kind == TOPIC) {
            authorizer.require(operation, io.flotilla.metadata.access.Resource.topic(name));
        } else if (kind == BROKER) {
            authorizer.require(operation, io.flotilla.metadata.access.Resource.CLUSTER);
        }
    }
}

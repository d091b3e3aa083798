package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.OF_BROKER;
import static io.flotilla.suite.differential.request.AdminRequests.OF_TOPIC;
import static io.flotilla.suite.differential.request.AdminRequests.describeLogDirs;
import static io.flotilla.suite.differential.request.AdminRequests.describeQuorum;
import static io.flotilla.suite.differential.request.AdminRequests.electLeaders;
import static io.flotilla.suite.differential.request.AdminRequests.reassignment;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.AlterConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import io.flotilla.thirdparty.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.CreateAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreateAclsRequestData.AclCreation;
import io.flotilla.thirdparty.kafka.common.message.DeleteAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import io.flotilla.thirdparty.kafka.common.message.DescribeAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListConfigResourcesRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListPartitionReassignmentsRequestData;
import java.io.IOException;
import java.util.List;

/** The requests of Kafka's admin tools, sent to one broker. */
final class OperatorScenarios {
    private static final String TOPIC = "operated";

    private OperatorScenarios() {}

    static void run(RecordingClient client) throws IOException {
        Topics.create(client, TOPIC, 1);
        settings(client);
        reassign(client);
        elect(client);
        describe(client);
        accessRules(client);
    }

    private static void settings(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.ALTER_CONFIGS)) {
            for (String policy : List.of("compact", "squeeze")) {
                var resource =
                        new AlterConfigsResource().setResourceType(OF_TOPIC).setResourceName(TOPIC);
                resource.configs()
                        .add(new AlterableConfig().setName("cleanup.policy").setValue(policy));
                var request = new AlterConfigsRequestData();
                request.resources().add(resource);
                client.call(policy, version, request);
            }
        }
        client.call("of metrics", 0, new ListConfigResourcesRequestData());
        client.call("of brokers", 1, new ListConfigResourcesRequestData().setResourceTypes(List.of(OF_BROKER)));
    }

    private static void reassign(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.ALTER_PARTITION_REASSIGNMENTS)) {
            client.call("to where it is", version, reassignment(TOPIC, 0, List.of(1)));
            client.call("to an unknown broker", version, reassignment(TOPIC, 0, List.of(7)));
            client.call("to a broker twice", version, reassignment(TOPIC, 0, List.of(1, 1)));
            client.call("to nowhere", version, reassignment(TOPIC, 0, List.of()));
            client.call("cancel", version, reassignment(TOPIC, 0, null));
            client.call("of an unknown partition", version, reassignment(TOPIC, 9, List.of(1)));
        }
        client.call("all", 0, new ListPartitionReassignmentsRequestData());
    }

    private static void elect(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.ELECT_LEADERS)) {
            client.call("usual", version, electLeaders(TOPIC, 0, 9));
        }
    }

    private static void describe(RecordingClient client) throws IOException {
        client.setArbitrary("log_dir", "usable_bytes", "high_watermark", "log_end_offset", "port");
        for (int version : client.versions(ApiMessageType.DESCRIBE_LOG_DIRS)) {
            client.call("usual", version, describeLogDirs(TOPIC, 0, 9));
        }
        for (int version : client.versions(ApiMessageType.DESCRIBE_QUORUM)) {
            client.call("usual", version, describeQuorum());
        }
    }

    private static void accessRules(RecordingClient client) throws IOException {
        byte any = 1;
        byte named = 3; // the code of LITERAL, READ and ALLOW alike
        for (int version : client.versions(ApiMessageType.DESCRIBE_ACLS)) {
            client.call(
                    "all",
                    version,
                    new DescribeAclsRequestData()
                            .setResourceTypeFilter(any)
                            .setOperation(any)
                            .setPermissionType(any));
            client.call(
                    "one",
                    version,
                    new CreateAclsRequestData()
                            .setCreations(List.of(new AclCreation()
                                    .setResourceType(OF_TOPIC)
                                    .setResourceName(TOPIC)
                                    .setResourcePatternType(named)
                                    .setPrincipal("User:a")
                                    .setHost("*")
                                    .setOperation(named)
                                    .setPermissionType(named))));
            client.call(
                    "all",
                    version,
                    new DeleteAclsRequestData()
                            .setFilters(List.of(new DeleteAclsFilter()
                                    .setResourceTypeFilter(any)
                                    .setOperation(any)
                                    .setPermissionType(any))));
        }
    }
}

package io.flotilla.suite.differential;

import io.flotilla.thirdparty.kafka.common.message.AlterConfigsRequestData;
import io.flotilla.thirdparty.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import io.flotilla.thirdparty.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import io.flotilla.thirdparty.kafka.common.message.AlterPartitionReassignmentsRequestData;
import io.flotilla.thirdparty.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import io.flotilla.thirdparty.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.CreateAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.CreateAclsRequestData.AclCreation;
import io.flotilla.thirdparty.kafka.common.message.DeleteAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import io.flotilla.thirdparty.kafka.common.message.DescribeAclsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeLogDirsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumRequestData.PartitionData;
import io.flotilla.thirdparty.kafka.common.message.DescribeQuorumRequestData.TopicData;
import io.flotilla.thirdparty.kafka.common.message.ElectLeadersRequestData;
import io.flotilla.thirdparty.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import io.flotilla.thirdparty.kafka.common.message.ListConfigResourcesRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListPartitionReassignmentsRequestData;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests of Kafka's admin tools, sent to one broker. The {@code kafka-tools} suite covers three brokers. */
final class OperatorScenarios {
    private static final String TOPIC = "operated";
    private static final byte OF_TOPIC = 2;
    private static final byte OF_BROKER = 4;

    private OperatorScenarios() {}

    static void run(RecordingClient recordingClient) throws IOException {
        recordingClient.create(TOPIC, 1);
        settings(recordingClient);
        reassign(recordingClient);
        elect(recordingClient);
        describe(recordingClient);
        accessRules(recordingClient);
    }

    private static void settings(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.ALTER_CONFIGS)) {
            for (String policy : List.of("compact", "squeeze")) {
                var resource =
                        new AlterConfigsResource().setResourceType(OF_TOPIC).setResourceName(TOPIC);
                resource.configs()
                        .add(new AlterableConfig().setName("cleanup.policy").setValue(policy));
                var request = new AlterConfigsRequestData();
                request.resources().add(resource);
                recordingClient.call(policy, version, request);
            }
        }
        recordingClient.call("of metrics", 0, new ListConfigResourcesRequestData());
        recordingClient.call(
                "of brokers", 1, new ListConfigResourcesRequestData().setResourceTypes(List.of(OF_BROKER)));
    }

    private static void reassign(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.ALTER_PARTITION_REASSIGNMENTS)) {
            recordingClient.call("to where it is", version, move(0, List.of(1)));
            recordingClient.call("to an unknown broker", version, move(0, List.of(7)));
            recordingClient.call("to a broker twice", version, move(0, List.of(1, 1)));
            recordingClient.call("to nowhere", version, move(0, List.of()));
            recordingClient.call("called off", version, move(0, null));
            recordingClient.call("of an unknown partition", version, move(9, List.of(1)));
        }
        recordingClient.call("all", 0, new ListPartitionReassignmentsRequestData());
    }

    private static AlterPartitionReassignmentsRequestData move(int partition, @Nullable List<Integer> brokers) {
        return new AlterPartitionReassignmentsRequestData()
                .setTopics(List.of(new ReassignableTopic()
                        .setName(TOPIC)
                        .setPartitions(List.of(new ReassignablePartition()
                                .setPartitionIndex(partition)
                                .setReplicas(brokers)))));
    }

    private static void elect(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.ELECT_LEADERS)) {
            var request = new ElectLeadersRequestData();
            request.topicPartitions().add(new TopicPartitions().setTopic(TOPIC).setPartitions(List.of(0, 9)));
            recordingClient.call("usual", version, request);
        }
    }

    private static void describe(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.DESCRIBE_LOG_DIRS)) {
            var request = new DescribeLogDirsRequestData();
            request.topics().add(new DescribableLogDirTopic().setTopic(TOPIC).setPartitions(List.of(0, 9)));
            recordingClient.call("usual", version, request);
        }
        for (int version : recordingClient.versions(ApiMessageType.DESCRIBE_QUORUM)) {
            recordingClient.call(
                    "usual",
                    version,
                    new DescribeQuorumRequestData()
                            .setTopics(List.of(new TopicData()
                                    .setTopicName("__cluster_metadata")
                                    .setPartitions(List.of(new PartitionData())))));
        }
    }

    private static void accessRules(RecordingClient recordingClient) throws IOException {
        byte any = 1;
        byte named = 3; // the code of LITERAL, READ and ALLOW alike
        for (int version : recordingClient.versions(ApiMessageType.DESCRIBE_ACLS)) {
            recordingClient.call(
                    "all",
                    version,
                    new DescribeAclsRequestData()
                            .setResourceTypeFilter(any)
                            .setOperation(any)
                            .setPermissionType(any));
            recordingClient.call(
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
            recordingClient.call(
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

package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.describePartitions;
import static io.flotilla.suite.differential.request.AdminRequests.metadataOf;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeClusterRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The requests that clients send first: ApiVersions, Metadata, DescribeCluster and DescribeTopicPartitions. */
final class ClusterScenarios {
    private static final int UNKNOWN_VERSION = 99;

    /** The first version in which topics can be requested by id. */
    private static final int METADATA_BY_ID = 12;

    private ClusterScenarios() {}

    static void run(RecordingClient client) throws IOException {
        versions(client);
        topics(client);
        cluster(client);
    }

    private static void versions(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.API_VERSIONS)) {
            client.call(
                    "usual",
                    version,
                    new ApiVersionsRequestData()
                            .setClientSoftwareName("differential")
                            .setClientSoftwareVersion("1"));
            if (version >= 3) {
                client.call("a client without a name", version, new ApiVersionsRequestData());
                client.call(
                        "a client with a strange name",
                        version,
                        new ApiVersionsRequestData()
                                .setClientSoftwareName("a b")
                                .setClientSoftwareVersion("$"));
            }
        }
        withoutResponse(client, ApiMessageType.METADATA, "an unknown version", UNKNOWN_VERSION);
        withoutResponse(client, ApiMessageType.METADATA, "a truncated body", 1);
        withoutResponse(client, ApiMessageType.PRODUCE, "an advertised version that is not served", 2);
        client.callRaw(ApiMessageType.API_VERSIONS, "an unknown version", UNKNOWN_VERSION, 0, ByteBuffer.allocate(0));
    }

    private static void withoutResponse(RecordingClient client, ApiMessageType type, String label, int version)
            throws IOException {
        client.callRaw(type, label, version, type.highestSupportedVersion(true), ByteBuffer.allocate(0));
    }

    private static void topics(RecordingClient client) throws IOException {
        Topics.create(client, "metadata-1", 1);
        Topics.create(client, "metadata-3", 3);
        for (int version : client.versions(ApiMessageType.METADATA)) {
            client.call("all topics", version, metadata(version).setTopics(version == 0 ? List.of() : null));
            if (version > 0) {
                client.call("no topics", version, metadata(version));
            }
            client.call("one topic", version, metadataOf(version, "metadata-3"));
            client.call("a topic named twice", version, metadataOf(version, "metadata-1", "metadata-1"));
            client.call("some topics", version, metadataOf(version, "metadata-3", "missing", "metadata-1"));
            client.call("an invalid name", version, metadataOf(version, "no topic!"));
            client.call("an empty name", version, metadataOf(version, ""));
            if (version >= 8) {
                client.call(
                        "permissions",
                        version,
                        metadataOf(version, "metadata-1").setIncludeTopicAuthorizedOperations(true));
            }
            if (version >= 8 && version <= 10) {
                client.call(
                        "cluster permissions", version, metadata(version).setIncludeClusterAuthorizedOperations(true));
            }
            if (version >= METADATA_BY_ID) {
                client.call("a topic by id", version, identified(version, client.idOf("metadata-3")));
                client.call("an unknown id", version, identified(version, client.idOf("missing")));
                client.call("neither name nor id", version, identified(version, Uuid.ZERO_UUID));
            }
        }
    }

    private static MetadataRequestData metadata(int version) {
        return new MetadataRequestData().setAllowAutoTopicCreation(version < 4);
    }

    private static MetadataRequestData identified(int version, Uuid id) {
        return metadata(version)
                .setTopics(List.of(new MetadataRequestTopic().setTopicId(id).setName(null)));
    }

    private static void cluster(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.DESCRIBE_CLUSTER)) {
            client.call("usual", version, new DescribeClusterRequestData());
            client.call(
                    "permissions",
                    version,
                    new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true));
            if (version >= 1) {
                client.call("of controllers", version, new DescribeClusterRequestData().setEndpointType((byte) 2));
                client.call("of an unknown kind", version, new DescribeClusterRequestData().setEndpointType((byte) 7));
            }
        }
        for (int version : client.versions(ApiMessageType.DESCRIBE_TOPIC_PARTITIONS)) {
            client.call("all topics", version, describePartitions());
            client.call("some topics", version, describePartitions("metadata-3", "missing", "metadata-1"));
            client.call("an invalid name", version, describePartitions("no topic!"));
            client.call("a topic named twice", version, describePartitions("metadata-1", "metadata-1"));
            client.call(
                    "two partitions at most",
                    version,
                    describePartitions("metadata-1", "metadata-3").setResponsePartitionLimit(2));
            client.call(
                    "none at most", version, describePartitions("metadata-3").setResponsePartitionLimit(0));
            client.call(
                    "from where the last one ended",
                    version,
                    describePartitions("metadata-1", "metadata-3")
                            .setCursor(new Cursor().setTopicName("metadata-3").setPartitionIndex(1)));
            client.call(
                    "from a topic that is gone",
                    version,
                    describePartitions("metadata-1", "metadata-3")
                            .setCursor(new Cursor().setTopicName("metadata-2").setPartitionIndex(1)));
            client.call(
                    "from a partition below 0",
                    version,
                    describePartitions("metadata-3")
                            .setCursor(new Cursor().setTopicName("metadata-3").setPartitionIndex(-1)));
        }
    }
}

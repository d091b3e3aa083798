package io.flotilla.suite.differential;

import io.flotilla.thirdparty.kafka.common.Uuid;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ApiVersionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeClusterRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeTopicPartitionsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import io.flotilla.thirdparty.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData;
import io.flotilla.thirdparty.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** The requests that clients send first: ApiVersions, Metadata, DescribeCluster and DescribeTopicPartitions. */
final class ClusterScenarios {
    private static final int UNKNOWN_VERSION = 99;

    /** The first version in which topics can be requested by id. */
    private static final int METADATA_BY_ID = 12;

    private ClusterScenarios() {}

    static void versions(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.API_VERSIONS)) {
            recordingClient.call(
                    "usual",
                    version,
                    new ApiVersionsRequestData()
                            .setClientSoftwareName("differential")
                            .setClientSoftwareVersion("1"));
            if (version >= 3) {
                recordingClient.call("a client without a name", version, new ApiVersionsRequestData());
                recordingClient.call(
                        "a client with a strange name",
                        version,
                        new ApiVersionsRequestData()
                                .setClientSoftwareName("a b")
                                .setClientSoftwareVersion("$"));
            }
        }
        withoutResponse(recordingClient, ApiMessageType.METADATA, "an unknown version", UNKNOWN_VERSION);
        withoutResponse(recordingClient, ApiMessageType.METADATA, "a body that is cut", 1);
        withoutResponse(recordingClient, ApiMessageType.PRODUCE, "a version that is told and not spoken", 2);
        var unused = recordingClient.callRaw(
                ApiMessageType.API_VERSIONS, "an unknown version", UNKNOWN_VERSION, 0, ByteBuffer.allocate(0));
    }

    private static void withoutResponse(
            RecordingClient recordingClient, ApiMessageType type, String special, int version) throws IOException {
        var unused = recordingClient.callRaw(
                type, special, version, type.highestSupportedVersion(true), ByteBuffer.allocate(0));
    }

    static void topics(RecordingClient recordingClient) throws IOException {
        recordingClient.create("metadata-1", 1);
        recordingClient.create("metadata-3", 3);
        for (int version : recordingClient.versions(ApiMessageType.METADATA)) {
            recordingClient.call("all topics", version, metadata(version).setTopics(version == 0 ? List.of() : null));
            if (version > 0) {
                recordingClient.call("no topics", version, metadata(version));
            }
            recordingClient.call("one topic", version, named(version, "metadata-3"));
            recordingClient.call("a topic named twice", version, named(version, "metadata-1", "metadata-1"));
            recordingClient.call("some topics", version, named(version, "metadata-3", "missing", "metadata-1"));
            recordingClient.call("an invalid name", version, named(version, "no topic!"));
            recordingClient.call("an empty name", version, named(version, ""));
            if (version >= 8) {
                recordingClient.call(
                        "permissions", version, named(version, "metadata-1").setIncludeTopicAuthorizedOperations(true));
            }
            if (version >= 8 && version <= 10) {
                recordingClient.call(
                        "cluster permissions", version, metadata(version).setIncludeClusterAuthorizedOperations(true));
            }
            if (version >= METADATA_BY_ID) {
                recordingClient.call("a topic by id", version, identified(version, recordingClient.idOf("metadata-3")));
                recordingClient.call("an unknown id", version, identified(version, recordingClient.idOf("missing")));
                recordingClient.call("neither name nor id", version, identified(version, Uuid.ZERO_UUID));
            }
        }
    }

    private static MetadataRequestData metadata(int version) {
        return new MetadataRequestData().setAllowAutoTopicCreation(version < 4);
    }

    private static MetadataRequestData named(int version, String... names) {
        return metadata(version)
                .setTopics(Arrays.stream(names)
                        .map(name -> new MetadataRequestTopic().setName(name))
                        .toList());
    }

    private static MetadataRequestData identified(int version, Uuid id) {
        return metadata(version)
                .setTopics(List.of(new MetadataRequestTopic().setTopicId(id).setName(null)));
    }

    static void cluster(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.DESCRIBE_CLUSTER)) {
            recordingClient.call("usual", version, new DescribeClusterRequestData());
            recordingClient.call(
                    "permissions",
                    version,
                    new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true));
            if (version >= 1) {
                recordingClient.call(
                        "of controllers", version, new DescribeClusterRequestData().setEndpointType((byte) 2));
                recordingClient.call(
                        "of an unknown kind", version, new DescribeClusterRequestData().setEndpointType((byte) 7));
            }
        }
        for (int version : recordingClient.versions(ApiMessageType.DESCRIBE_TOPIC_PARTITIONS)) {
            recordingClient.call("all topics", version, partitions());
            recordingClient.call("some topics", version, partitions("metadata-3", "missing", "metadata-1"));
            recordingClient.call("an invalid name", version, partitions("no topic!"));
            recordingClient.call("a topic named twice", version, partitions("metadata-1", "metadata-1"));
            recordingClient.call(
                    "two partitions at most",
                    version,
                    partitions("metadata-1", "metadata-3").setResponsePartitionLimit(2));
            recordingClient.call(
                    "none at most", version, partitions("metadata-3").setResponsePartitionLimit(0));
            recordingClient.call(
                    "from where the last one ended",
                    version,
                    partitions("metadata-1", "metadata-3")
                            .setCursor(new Cursor().setTopicName("metadata-3").setPartitionIndex(1)));
            recordingClient.call(
                    "from a topic that is gone",
                    version,
                    partitions("metadata-1", "metadata-3")
                            .setCursor(new Cursor().setTopicName("metadata-2").setPartitionIndex(1)));
            recordingClient.call(
                    "from a partition below 0",
                    version,
                    partitions("metadata-3")
                            .setCursor(new Cursor().setTopicName("metadata-3").setPartitionIndex(-1)));
        }
    }

    private static DescribeTopicPartitionsRequestData partitions(String... topics) {
        return new DescribeTopicPartitionsRequestData()
                .setTopics(Arrays.stream(topics)
                        .map(name -> new TopicRequest().setName(name))
                        .toList());
    }
}

package io.flotilla.suite.differential;

import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupDescribeRequestData;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import io.flotilla.thirdparty.kafka.common.message.DeleteGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import java.io.IOException;
import java.util.List;

/** The admin requests for groups, and the consumer group protocol in which the broker assigns partitions. */
final class GroupAdminScenarios {
    private static final int REBALANCE_MILLIS = 30_000;
    private static final int STATES_FROM = 4;
    private static final int TYPES_FROM = 5;
    private static final int PATTERN_FROM = 1;

    private GroupAdminScenarios() {}

    /** Uses the groups that {@link OffsetScenarios} has created. */
    static void administer(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.DESCRIBE_GROUPS)) {
            recordingClient.call("without members", version, description("commits-2"));
            recordingClient.call("of an unknown group", version, description("nowhere"));
            recordingClient.call("of two groups", version, description("commits-2", "commits-3"));
            recordingClient.call("of nothing", version, new DescribeGroupsRequestData());
            if (version >= 3) {
                recordingClient.call(
                        "permissions", version, description("commits-2").setIncludeAuthorizedOperations(true));
            }
        }
        for (int version : recordingClient.versions(ApiMessageType.LIST_GROUPS)) {
            if (version >= STATES_FROM) {
                recordingClient.call(
                        "in no state that is",
                        version,
                        new ListGroupsRequestData().setStatesFilter(List.of("Nowhere")));
            }
            if (version >= TYPES_FROM) {
                recordingClient.call(
                        "of no kind that is", version, new ListGroupsRequestData().setTypesFilter(List.of("nothing")));
            }
        }
        for (int version : recordingClient.versions(ApiMessageType.OFFSET_DELETE)) {
            recordingClient.call("usual", version, offsetDeletion("commits-4", 0));
            recordingClient.call("of nothing", version, new OffsetDeleteRequestData().setGroupId("commits-4"));
            recordingClient.call("of an unknown group", version, offsetDeletion("nowhere", 0));
            recordingClient.call("of an unknown partition", version, offsetDeletion("commits-4", 9));
        }
        for (int version : recordingClient.versions(ApiMessageType.DELETE_GROUPS)) {
            String group = "commits-" + (5 + version);
            recordingClient.call("usual", version, deletion(group));
            recordingClient.call("one that is gone", version, deletion(group));
            recordingClient.call("one without a name", version, deletion(""));
            recordingClient.call("none", version, deletion());
        }
    }

    private static DescribeGroupsRequestData description(String... groups) {
        return new DescribeGroupsRequestData().setGroups(List.of(groups));
    }

    private static DeleteGroupsRequestData deletion(String... groups) {
        return new DeleteGroupsRequestData().setGroupsNames(List.of(groups));
    }

    private static OffsetDeleteRequestData offsetDeletion(String group, int partition) {
        OffsetDeleteRequestTopicCollection topics = new OffsetDeleteRequestTopicCollection();
        topics.add(new OffsetDeleteRequestTopic()
                .setName("committed")
                .setPartitions(List.of(new OffsetDeleteRequestPartition().setPartitionIndex(partition))));
        return new OffsetDeleteRequestData().setGroupId(group).setTopics(topics);
    }

    static void heartbeat(RecordingClient recordingClient) throws IOException {
        recordingClient.create("beaten", 2);
        for (int version : recordingClient.versions(ApiMessageType.CONSUMER_GROUP_HEARTBEAT)) {
            String group = "beats-" + version;
            recordingClient.call("a new member", version, joining(group, "member"));
            recordingClient.call("an epoch to come", version, heartbeatOf(group, "member", 99));
            recordingClient.call("a member that nobody knows", version, heartbeatOf(group, "nobody", 1));
            recordingClient.call("an unknown group", version, heartbeatOf("nowhere", "member", 1));
            recordingClient.call("without a group", version, joining("", "member"));
            recordingClient.call("without a member", version, joining(group, ""));
            recordingClient.call(
                    "a new member without topics", version, joining(group, "x").setSubscribedTopicNames(null));
            recordingClient.call(
                    "an unknown assignor", version, joining(group, "x").setServerAssignor("nothing"));
            recordingClient.call("below all epochs", version, heartbeatOf(group, "member", -7));
            if (version >= PATTERN_FROM) {
                recordingClient.call(
                        "a pattern that is none", version, joining(group, "y").setSubscribedTopicRegex("["));
            }
            for (int describe : recordingClient.versions(ApiMessageType.CONSUMER_GROUP_DESCRIBE)) {
                recordingClient.call(
                        "of an unknown group",
                        describe,
                        new ConsumerGroupDescribeRequestData().setGroupIds(List.of("nowhere")));
                recordingClient.call(
                        "of the other kind",
                        describe,
                        new ConsumerGroupDescribeRequestData().setGroupIds(List.of("commits-3")));
            }
            recordingClient.call("a member that leaves", version, heartbeatOf(group, "member", -1));
            recordingClient.call("a member that has left", version, heartbeatOf(group, "member", 1));
        }
    }

    private static ConsumerGroupHeartbeatRequestData joining(String group, String member) {
        return heartbeatOf(group, member, 0)
                .setRebalanceTimeoutMs(REBALANCE_MILLIS)
                .setSubscribedTopicNames(List.of("beaten"))
                .setTopicPartitions(List.<TopicPartitions>of());
    }

    private static ConsumerGroupHeartbeatRequestData heartbeatOf(String group, String member, int epoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setMemberEpoch(epoch);
    }
}

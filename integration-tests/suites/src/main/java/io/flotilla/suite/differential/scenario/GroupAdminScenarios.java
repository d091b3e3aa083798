package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.GroupRequests.deleteGroups;
import static io.flotilla.suite.differential.request.GroupRequests.describeConsumerGroups;
import static io.flotilla.suite.differential.request.GroupRequests.describeGroups;
import static io.flotilla.suite.differential.request.GroupRequests.offsetCommit;
import static io.flotilla.suite.differential.request.GroupRequests.offsetDelete;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import io.flotilla.thirdparty.kafka.common.message.DescribeGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData;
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
    static void administer(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.DESCRIBE_GROUPS)) {
            client.call("without members", version, describeGroups("commits-2"));
            client.call("of an unknown group", version, describeGroups("nowhere"));
            client.call("of two groups", version, describeGroups("commits-2", "commits-3"));
            client.call("of nothing", version, new DescribeGroupsRequestData());
            if (version >= 3) {
                client.call("permissions", version, describeGroups("commits-2").setIncludeAuthorizedOperations(true));
            }
        }
        for (int version : client.versions(ApiMessageType.LIST_GROUPS)) {
            if (version >= STATES_FROM) {
                client.call(
                        "in an unknown state",
                        version,
                        new ListGroupsRequestData().setStatesFilter(List.of("Nowhere")));
            }
            if (version >= TYPES_FROM) {
                client.call(
                        "of an unknown type", version, new ListGroupsRequestData().setTypesFilter(List.of("nothing")));
            }
        }
        for (int version : client.versions(ApiMessageType.OFFSET_DELETE)) {
            client.call("usual", version, offsetDelete("commits-4", "committed", 0));
            client.call("of nothing", version, new OffsetDeleteRequestData().setGroupId("commits-4"));
            client.call("of an unknown group", version, offsetDelete("nowhere", "committed", 0));
            client.call("of an unknown partition", version, offsetDelete("commits-4", "committed", 9));
        }
        for (int version : client.versions(ApiMessageType.DELETE_GROUPS)) {
            String group = "commits-" + (5 + version);
            client.call("usual", version, deleteGroups(group));
            client.call("a deleted one", version, deleteGroups(group));
            client.call("one without a name", version, deleteGroups(""));
            client.call("none", version, deleteGroups());
        }
    }

    static void heartbeat(RecordingClient client) throws IOException {
        Topics.create(client, "beaten", 2);
        Groups.coordinator(client, "classic")
                .call("of a classic group", offsetCommit(client, "classic", "beaten", 0, 1));
        for (int version : client.versions(ApiMessageType.CONSUMER_GROUP_HEARTBEAT)) {
            String group = "heartbeats-" + version;
            client.call("before members join", offsetCommit(client, group, "beaten", 0, 1));
            client.call("a new member", version, joining(group, "member"));
            client.call("a future epoch", version, heartbeatOf(group, "member", 99));
            client.call("an unknown member", version, heartbeatOf(group, "nobody", 1));
            client.call("an unknown group", version, heartbeatOf("nowhere", "member", 1));
            client.call("without a group", version, joining("", "member"));
            client.call("without a member", version, joining(group, ""));
            client.call(
                    "a new member without topics", version, joining(group, "x").setSubscribedTopicNames(null));
            client.call("an unknown assignor", version, joining(group, "x").setServerAssignor("nothing"));
            client.call("below all epochs", version, heartbeatOf(group, "member", -7));
            if (version >= PATTERN_FROM) {
                client.call("an invalid pattern", version, joining(group, "y").setSubscribedTopicRegex("["));
            }
            for (int describe : client.versions(ApiMessageType.CONSUMER_GROUP_DESCRIBE)) {
                client.call("of an unknown group", describe, describeConsumerGroups("nowhere"));
                client.call("of a classic group", describe, describeConsumerGroups("classic"));
            }
            client.call("a member that leaves", version, heartbeatOf(group, "member", -1));
            client.call("a member that has left", version, heartbeatOf(group, "member", 1));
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

package io.flotilla.suite.differential.request;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupDescribeRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.FindCoordinatorRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the requests for coordinators and committed offsets. Those without a version are for the newest one. */
public final class GroupRequests {
    public static final int MANY_KEYS_FROM = 4;
    public static final int FETCH_MANY_GROUPS_FROM = 8;
    public static final int OFFSETS_BY_ID = 10;

    private GroupRequests() {}

    public static FindCoordinatorRequestData coordinatorOf(int version, int kind, String... keys) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType((byte) kind);
        return version >= MANY_KEYS_FROM ? request.setCoordinatorKeys(List.of(keys)) : request.setKey(keys[0]);
    }

    public static OffsetCommitRequestData offsetCommit(
            RecordingClient client,
            int version,
            String group,
            String topic,
            int partition,
            long offset,
            @Nullable String metadata) {
        OffsetCommitRequestTopic committed = new OffsetCommitRequestTopic()
                .setPartitions(List.of(new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(offset)
                        .setCommittedMetadata(metadata)));
        return new OffsetCommitRequestData()
                .setGroupId(group)
                .setTopics(List.of(
                        version >= OFFSETS_BY_ID
                                ? committed.setTopicId(client.idOf(topic))
                                : committed.setName(topic)));
    }

    public static OffsetCommitRequestData offsetCommit(
            RecordingClient client, String group, String topic, int partition, long offset) {
        return offsetCommit(client, OFFSETS_BY_ID, group, topic, partition, offset, "");
    }

    public static OffsetFetchRequestData offsetFetch(
            RecordingClient client, String group, String topic, Integer... partitions) {
        return offsetFetch(client, OFFSETS_BY_ID, group, topic, partitions);
    }

    public static OffsetFetchRequestData offsetFetch(
            RecordingClient client, int version, String group, String topic, Integer... partitions) {
        if (version < FETCH_MANY_GROUPS_FROM) {
            return new OffsetFetchRequestData()
                    .setGroupId(group)
                    .setTopics(List.of(
                            new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(List.of(partitions))));
        }
        OffsetFetchRequestTopics asked = new OffsetFetchRequestTopics().setPartitionIndexes(List.of(partitions));
        return ofGroup(new OffsetFetchRequestGroup()
                .setGroupId(group)
                .setTopics(List.of(
                        version >= OFFSETS_BY_ID ? asked.setTopicId(client.idOf(topic)) : asked.setName(topic))));
    }

    public static OffsetFetchRequestData offsetFetchAll(String group) {
        return offsetFetchAll(OFFSETS_BY_ID, group);
    }

    public static OffsetFetchRequestData offsetFetchAll(int version, String group) {
        return version < FETCH_MANY_GROUPS_FROM
                ? new OffsetFetchRequestData().setGroupId(group).setTopics(null)
                : ofGroup(new OffsetFetchRequestGroup().setGroupId(group).setTopics(null));
    }

    private static OffsetFetchRequestData ofGroup(OffsetFetchRequestGroup group) {
        return new OffsetFetchRequestData().setGroups(List.of(group));
    }

    public static DescribeGroupsRequestData describeGroups(String... groups) {
        return new DescribeGroupsRequestData().setGroups(List.of(groups));
    }

    public static DeleteGroupsRequestData deleteGroups(String... groups) {
        return new DeleteGroupsRequestData().setGroupsNames(List.of(groups));
    }

    public static OffsetDeleteRequestData offsetDelete(String group, String topic, int partition) {
        OffsetDeleteRequestTopicCollection topics = new OffsetDeleteRequestTopicCollection();
        topics.add(new OffsetDeleteRequestTopic()
                .setName(topic)
                .setPartitions(List.of(new OffsetDeleteRequestPartition().setPartitionIndex(partition))));
        return new OffsetDeleteRequestData().setGroupId(group).setTopics(topics);
    }

    public static ConsumerGroupDescribeRequestData describeConsumerGroups(String... groups) {
        return new ConsumerGroupDescribeRequestData().setGroupIds(List.of(groups));
    }
}

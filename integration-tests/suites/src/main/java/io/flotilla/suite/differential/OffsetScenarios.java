package io.flotilla.suite.differential;

import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** OffsetCommit and OffsetFetch requests. */
final class OffsetScenarios {
    private static final String TOPIC = "committed";
    private static final int COMMIT_BY_ID = 10;
    private static final int FETCH_BY_ID = 10;
    private static final int FETCH_MANY_GROUPS_FROM = 8;
    private static final int FETCH_ALL_FROM = 2;

    private OffsetScenarios() {}

    static void run(RecordingClient recordingClient) throws IOException {
        recordingClient.create(TOPIC, 3);
        for (int version : recordingClient.versions(ApiMessageType.OFFSET_COMMIT)) {
            String group = "commits-" + version;
            recordingClient.call(
                    "without members", version, commit(recordingClient, version, group, TOPIC, 0, 5, "note"));
            recordingClient.call("without a note", version, commit(recordingClient, version, group, TOPIC, 1, 6, null));
            recordingClient.call(
                    "a long note", version, commit(recordingClient, version, group, TOPIC, 0, 5, "x".repeat(5000)));
            recordingClient.call(
                    "below 0", version, commit(recordingClient, version, "negative-" + version, TOPIC, 2, -1, ""));
            recordingClient.call(
                    "of an unknown topic", version, commit(recordingClient, version, group, "missing", 0, 5, ""));
            recordingClient.call(
                    "of an unknown partition", version, commit(recordingClient, version, group, TOPIC, 9, 5, ""));
            recordingClient.call("without a group", version, commit(recordingClient, version, "", TOPIC, 0, 5, ""));
            recordingClient.call("of no topic", version, new OffsetCommitRequestData().setGroupId(group));
            recordingClient.call(
                    "of a member that nobody knows",
                    version,
                    commit(recordingClient, version, group, TOPIC, 0, 5, "")
                            .setMemberId("nobody")
                            .setGenerationIdOrMemberEpoch(1));
            recordingClient.call(
                    "of a member in an unknown group",
                    version,
                    commit(recordingClient, version, "missing", TOPIC, 0, 5, "")
                            .setMemberId("nobody")
                            .setGenerationIdOrMemberEpoch(1));
        }
        for (int version : recordingClient.versions(ApiMessageType.OFFSET_FETCH)) {
            recordingClient.call("usual", version, fetch(recordingClient, version, "commits-2", TOPIC, 0, 1, 2));
            recordingClient.call(
                    "of an unknown partition", version, fetch(recordingClient, version, "commits-2", TOPIC, 9));
            recordingClient.call(
                    "of an unknown topic", version, fetch(recordingClient, version, "commits-2", "missing", 0));
            recordingClient.call("of an unknown group", version, fetch(recordingClient, version, "missing", TOPIC, 0));
            recordingClient.call("without a group", version, fetch(recordingClient, version, "", TOPIC, 0));
            if (version >= FETCH_MANY_GROUPS_FROM) {
                OffsetFetchRequestData two = fetch(recordingClient, version, "commits-2", TOPIC, 0);
                two.setGroups(List.of(
                        two.groups().get(0),
                        fetch(recordingClient, version, "missing", TOPIC, 0)
                                .groups()
                                .get(0)));
                recordingClient.call("of two groups", version, two);
            }
            if (version >= FETCH_ALL_FROM) {
                recordingClient.call("all", version, fetchAll(version, "commits-2"));
                recordingClient.call("all of an unknown group", version, fetchAll(version, "missing"));
            }
        }
    }

    /** Commits as a group member, in the version closest to that of its other requests. */
    static void commitAsMember(
            RecordingClient recordingClient, int version, String group, String member, int generation)
            throws IOException {
        if (version == 0) {
            recordingClient.create("members", 1);
        }
        int commit = Math.max(2, version);
        recordingClient.call(
                "of a member",
                commit,
                commit(recordingClient, commit, group, "members", 0, 1, "")
                        .setMemberId(member)
                        .setGenerationIdOrMemberEpoch(generation));
        recordingClient.call(
                "of a member of another generation",
                commit,
                commit(recordingClient, commit, group, "members", 0, 1, "")
                        .setMemberId(member)
                        .setGenerationIdOrMemberEpoch(generation + 1));
        recordingClient.call("beside members", commit, commit(recordingClient, commit, group, "members", 0, 1, ""));
    }

    private static OffsetCommitRequestData commit(
            RecordingClient recordingClient,
            int version,
            String group,
            String topic,
            int partition,
            long offset,
            @Nullable String note) {
        OffsetCommitRequestTopic committed = new OffsetCommitRequestTopic()
                .setPartitions(List.of(new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition)
                        .setCommittedOffset(offset)
                        .setCommittedMetadata(note)));
        return new OffsetCommitRequestData()
                .setGroupId(group)
                .setTopics(List.of(
                        version >= COMMIT_BY_ID
                                ? committed.setTopicId(recordingClient.idOf(topic))
                                : committed.setName(topic)));
    }

    private static OffsetFetchRequestData fetch(
            RecordingClient recordingClient, int version, String group, String topic, Integer... partitions) {
        if (version < FETCH_MANY_GROUPS_FROM) {
            return new OffsetFetchRequestData()
                    .setGroupId(group)
                    .setTopics(List.of(
                            new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(List.of(partitions))));
        }
        OffsetFetchRequestTopics asked = new OffsetFetchRequestTopics().setPartitionIndexes(List.of(partitions));
        return of(new OffsetFetchRequestGroup()
                .setGroupId(group)
                .setTopics(List.of(
                        version >= FETCH_BY_ID
                                ? asked.setTopicId(recordingClient.idOf(topic))
                                : asked.setName(topic))));
    }

    private static OffsetFetchRequestData fetchAll(int version, String group) {
        return version < FETCH_MANY_GROUPS_FROM
                ? new OffsetFetchRequestData().setGroupId(group).setTopics(null)
                : of(new OffsetFetchRequestGroup().setGroupId(group).setTopics(null));
    }

    private static OffsetFetchRequestData of(OffsetFetchRequestGroup group) {
        return new OffsetFetchRequestData().setGroups(List.of(group));
    }
}

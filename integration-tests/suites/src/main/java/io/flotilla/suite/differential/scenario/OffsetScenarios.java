package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.GroupRequests.FETCH_MANY_GROUPS_FROM;
import static io.flotilla.suite.differential.request.GroupRequests.OFFSETS_BY_ID;
import static io.flotilla.suite.differential.request.GroupRequests.offsetCommit;
import static io.flotilla.suite.differential.request.GroupRequests.offsetFetch;
import static io.flotilla.suite.differential.request.GroupRequests.offsetFetchAll;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData;
import java.io.IOException;
import java.util.List;

/** OffsetCommit and OffsetFetch requests. */
final class OffsetScenarios {
    private static final String TOPIC = "committed";
    private static final int FETCH_ALL_FROM = 2;

    private OffsetScenarios() {}

    static void run(RecordingClient client) throws IOException {
        Topics.create(client, TOPIC, 3);
        Groups.coordinator(client, "commits-2");
        commitAndFetch(client);
        unusualOffsets(client);
        GroupAdminScenarios.administer(client);
    }

    private static void commitAndFetch(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.OFFSET_COMMIT)) {
            String group = "commits-" + version;
            client.call("without members", version, offsetCommit(client, version, group, TOPIC, 0, 5, "note"));
            client.call("without metadata", version, offsetCommit(client, version, group, TOPIC, 1, 6, null));
            client.call("long metadata", version, offsetCommit(client, version, group, TOPIC, 0, 5, "x".repeat(5000)));
            client.call("below 0", version, offsetCommit(client, version, "negative-" + version, TOPIC, 2, -1, ""));
            client.call("of an unknown topic", version, offsetCommit(client, version, group, "missing", 0, 5, ""));
            client.call("of an unknown partition", version, offsetCommit(client, version, group, TOPIC, 9, 5, ""));
            client.call("without a group", version, offsetCommit(client, version, "", TOPIC, 0, 5, ""));
            client.call("of no topic", version, new OffsetCommitRequestData().setGroupId(group));
            client.call(
                    "of an unknown member",
                    version,
                    offsetCommit(client, version, group, TOPIC, 0, 5, "")
                            .setMemberId("nobody")
                            .setGenerationIdOrMemberEpoch(1));
            client.call(
                    "of a member in an unknown group",
                    version,
                    offsetCommit(client, version, "missing", TOPIC, 0, 5, "")
                            .setMemberId("nobody")
                            .setGenerationIdOrMemberEpoch(1));
        }
        for (int version : client.versions(ApiMessageType.OFFSET_FETCH)) {
            client.call("usual", version, offsetFetch(client, version, "commits-2", TOPIC, 0, 1, 2));
            client.call("of an unknown partition", version, offsetFetch(client, version, "commits-2", TOPIC, 9));
            client.call("of an unknown topic", version, offsetFetch(client, version, "commits-2", "missing", 0));
            client.call("of an unknown group", version, offsetFetch(client, version, "missing", TOPIC, 0));
            client.call("without a group", version, offsetFetch(client, version, "", TOPIC, 0));
            if (version >= FETCH_MANY_GROUPS_FROM) {
                OffsetFetchRequestData two = offsetFetch(client, version, "commits-2", TOPIC, 0);
                two.setGroups(List.of(
                        two.groups().get(0),
                        offsetFetch(client, version, "missing", TOPIC, 0)
                                .groups()
                                .get(0)));
                client.call("of two groups", version, two);
            }
            if (version >= FETCH_ALL_FROM) {
                client.call("all", version, offsetFetchAll(version, "commits-2"));
                client.call("all of an unknown group", version, offsetFetchAll(version, "missing"));
            }
        }
    }

    private static void unusualOffsets(RecordingClient client) throws IOException {
        for (long offset : new long[] {-1, -2, -1001, Long.MIN_VALUE, 0, Long.MAX_VALUE}) {
            String group = "offset" + offset;
            client.call("before offset " + offset, offsetCommit(client, group, TOPIC, 0, 7));
            client.call("offset " + offset, offsetCommit(client, OFFSETS_BY_ID, group, TOPIC, 0, offset, "kept"));
            client.call("offset " + offset, offsetFetch(client, group, TOPIC, 0));
            client.call("all with offset " + offset, offsetFetchAll(group));
        }
        for (int epoch : new int[] {-1, -5, 0, 77}) {
            OffsetCommitRequestData commit = offsetCommit(client, "epochs", TOPIC, 0, 90);
            commit.topics().get(0).partitions().get(0).setCommittedLeaderEpoch(epoch);
            client.call("leader epoch " + epoch, commit);
            client.call("leader epoch " + epoch, offsetFetch(client, "epochs", TOPIC, 0));
        }
        for (int length : new int[] {4096, 4097}) {
            String label = length + " characters of metadata, each of two bytes";
            client.call(
                    label, offsetCommit(client, OFFSETS_BY_ID, "metadata", TOPIC, 0, length, "\u00e9".repeat(length)));
            client.call(label, offsetFetch(client, "metadata", TOPIC, 0));
        }
        OffsetCommitRequestData mixed = offsetCommit(client, "mixed", TOPIC, 0, 1);
        OffsetCommitRequestPartition first = mixed.topics().get(0).partitions().get(0);
        mixed.topics()
                .get(0)
                .setPartitions(List.of(
                        first,
                        first.duplicate().setCommittedOffset(2),
                        first.duplicate().setPartitionIndex(-1),
                        first.duplicate().setPartitionIndex(1).setCommittedMetadata("x".repeat(5000)),
                        first.duplicate().setPartitionIndex(2)));
        client.call("valid, repeated and invalid partitions", mixed);
        client.call("valid, repeated and invalid partitions", offsetFetch(client, "mixed", TOPIC, 0, 0, -1, 1, 2));
    }

    /** Commits as a group member, in the version closest to that of its other requests. */
    static void commitAsMember(RecordingClient client, int version, String group, String member, int generation)
            throws IOException {
        if (version == 0) {
            Topics.create(client, "members", 1);
        }
        int commit = Math.max(2, version);
        client.call(
                "of a member",
                commit,
                offsetCommit(client, commit, group, "members", 0, 1, "")
                        .setMemberId(member)
                        .setGenerationIdOrMemberEpoch(generation));
        client.call(
                "of a member of another generation",
                commit,
                offsetCommit(client, commit, group, "members", 0, 1, "")
                        .setMemberId(member)
                        .setGenerationIdOrMemberEpoch(generation + 1));
        client.call(
                "from outside a group with members", commit, offsetCommit(client, commit, group, "members", 0, 1, ""));
    }
}

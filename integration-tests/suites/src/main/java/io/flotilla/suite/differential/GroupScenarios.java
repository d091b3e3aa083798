package io.flotilla.suite.differential;

import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.FindCoordinatorRequestData;
import io.flotilla.thirdparty.kafka.common.message.FindCoordinatorResponseData;
import io.flotilla.thirdparty.kafka.common.message.HeartbeatRequestData;
import io.flotilla.thirdparty.kafka.common.message.HeartbeatResponseData;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupResponseData;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import io.flotilla.thirdparty.kafka.common.message.SyncGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** The classic group protocol, in which the members assign partitions themselves. */
final class GroupScenarios {
    private static final int SESSION_MILLIS = 30_000;
    private static final int UNKNOWN_MEMBER = 25;

    /** From this version on, a new member first receives its id and then joins again with it. */
    private static final int JOIN_TWICE_FROM = 4;

    private static final int STATIC_FROM = 5;
    private static final int MANY_KEYS_FROM = 4;
    private static final int MANY_LEAVE_FROM = 3;

    private GroupScenarios() {}

    static void findCoordinator(RecordingClient recordingClient) throws IOException {
        recordingClient.await("groups to be coordinated", () -> isCoordinated(recordingClient));
        for (int version : recordingClient.versions(ApiMessageType.FIND_COORDINATOR)) {
            recordingClient.call("of a group", version, coordinator(version, 0, "group"));
            recordingClient.call("of no group", version, coordinator(version, 0, ""));
            if (version >= 1) {
                recordingClient.call("of a kind nobody knows", version, coordinator(version, 9, "group"));
            }
            if (version >= MANY_KEYS_FROM) {
                recordingClient.call("of two groups", version, coordinator(version, 0, "group", "other"));
                recordingClient.call("of nothing", version, coordinator(version, 0));
            }
        }
    }

    /** Kafka creates its offsets topic on the first request. */
    private static boolean isCoordinated(RecordingClient recordingClient) throws IOException {
        return recordingClient
                                .callUnrecorded(3, coordinator(3, 0, "group"), new FindCoordinatorResponseData())
                                .errorCode()
                        == 0
                && recordingClient
                                .callUnrecorded(0, heartbeatOf("group", "nobody", 0), new HeartbeatResponseData())
                                .errorCode()
                        == UNKNOWN_MEMBER;
    }

    private static FindCoordinatorRequestData coordinator(int version, int kind, String... keys) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType((byte) kind);
        return version >= MANY_KEYS_FROM ? request.setCoordinatorKeys(List.of(keys)) : request.setKey(keys[0]);
    }

    static void join(RecordingClient recordingClient) throws IOException {
        for (int version : recordingClient.versions(ApiMessageType.JOIN_GROUP)) {
            String group = "joined-" + version;
            recordingClient.call("without a group", version, joining("", ""));
            recordingClient.call(
                    "a session that is too short",
                    version,
                    joining("short-" + group, "").setSessionTimeoutMs(1));
            recordingClient.call(
                    "a session that is too long",
                    version,
                    joining("long-" + group, "").setSessionTimeoutMs(Integer.MAX_VALUE));
            recordingClient.call("a member that nobody knows", version, joining("strange-" + group, "nobody"));
            recordingClient.call(
                    "without protocols",
                    version,
                    joining("no-" + group, "").setProtocols(new JoinGroupRequestProtocolCollection()));
            recordingClient.call(
                    "without a kind of protocol",
                    version,
                    joining("un" + group, "").setProtocolType(""));
            JoinGroupResponseData joined =
                    recordingClient.call("a new member", version, joining(group, ""), new JoinGroupResponseData());
            if (version >= JOIN_TWICE_FROM) {
                joined = recordingClient.call(
                        "with the id it was given", version, joining(group, joined.memberId()), joined);
            }
            syncAndLeave(recordingClient, version, group, joined);
            if (version >= STATIC_FROM) {
                replace(recordingClient, version, "static-" + version);
            }
        }
    }

    /** Restarts a static member, which fences its previous instance. */
    private static void replace(RecordingClient recordingClient, int version, String group) throws IOException {
        JoinGroupResponseData first = recordingClient.call(
                "a static member", version, joining(group, "").setGroupInstanceId("one"), new JoinGroupResponseData());
        int sync = atMost(recordingClient.versions(ApiMessageType.SYNC_GROUP), version);
        recordingClient.call(
                "of a static member",
                sync,
                syncOf(group, first.memberId(), first.generationId()).setGroupInstanceId("one"));
        JoinGroupResponseData second = recordingClient.call(
                "a static member that starts again",
                version,
                joining(group, "").setGroupInstanceId("one"),
                new JoinGroupResponseData());
        recordingClient.call(
                "a static member with another's id",
                version,
                joining(group, "nobody").setGroupInstanceId("one"));
        int heartbeat = atMost(recordingClient.versions(ApiMessageType.HEARTBEAT), version);
        recordingClient.call(
                "of a static member's former life",
                heartbeat,
                heartbeatOf(group, first.memberId(), first.generationId()).setGroupInstanceId("one"));
        recordingClient.call(
                "of a static member",
                heartbeat,
                heartbeatOf(group, second.memberId(), second.generationId()).setGroupInstanceId("one"));
        int leave = atMost(recordingClient.versions(ApiMessageType.LEAVE_GROUP), version);
        LeaveGroupRequestData byName = leaving(leave, group, "");
        byName.members().get(0).setGroupInstanceId("one");
        recordingClient.call("of a static member by its name", leave, byName);
    }

    /** Has the only member of a group sync, send heartbeats, commit and leave. */
    private static void syncAndLeave(
            RecordingClient recordingClient, int version, String group, JoinGroupResponseData member)
            throws IOException {
        String id = member.memberId();
        int generation = member.generationId();
        int sync = atMost(recordingClient.versions(ApiMessageType.SYNC_GROUP), version);
        recordingClient.call("of another generation", sync, syncOf(group, id, generation + 1));
        recordingClient.call("of a member that nobody knows", sync, syncOf(group, "nobody", generation));
        recordingClient.call("of an unknown group", sync, syncOf("missing", id, generation));
        recordingClient.call("usual", sync, syncOf(group, id, generation));
        recordingClient.call("once more", sync, syncOf(group, id, generation));
        if (sync >= 5) {
            recordingClient.call(
                    "by another protocol", sync, syncOf(group, id, generation).setProtocolName("other"));
        }
        int heartbeat = atMost(recordingClient.versions(ApiMessageType.HEARTBEAT), version);
        recordingClient.call("usual", heartbeat, heartbeatOf(group, id, generation));
        recordingClient.call("of another generation", heartbeat, heartbeatOf(group, id, generation + 1));
        recordingClient.call("of a member that nobody knows", heartbeat, heartbeatOf(group, "nobody", generation));
        recordingClient.call("of an unknown group", heartbeat, heartbeatOf("missing", id, generation));
        OffsetScenarios.commitAsMember(recordingClient, version, group, id, generation);
        int leave = atMost(recordingClient.versions(ApiMessageType.LEAVE_GROUP), version);
        recordingClient.call("of a member that nobody knows", leave, leaving(leave, group, "nobody"));
        recordingClient.call("of an unknown group", leave, leaving(leave, "missing", id));
        recordingClient.call("usual", leave, leaving(leave, group, id));
        recordingClient.call("once more", leave, leaving(leave, group, id));
        recordingClient.call("of a member that has left", heartbeat, heartbeatOf(group, id, generation));
    }

    private static int atMost(int[] versions, int version) {
        return Math.min(versions[versions.length - 1], version);
    }

    private static JoinGroupRequestData joining(String group, String member) {
        JoinGroupRequestProtocolCollection protocols = new JoinGroupRequestProtocolCollection();
        protocols.add(new JoinGroupRequestProtocol().setName("mine").setMetadata(new byte[] {1, 2}));
        return new JoinGroupRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setSessionTimeoutMs(SESSION_MILLIS)
                .setRebalanceTimeoutMs(SESSION_MILLIS)
                .setProtocolType("differential")
                .setProtocols(protocols);
    }

    private static SyncGroupRequestData syncOf(String group, String member, int generation) {
        return new SyncGroupRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setGenerationId(generation)
                .setProtocolType("differential")
                .setProtocolName("mine")
                .setAssignments(List.of(
                        new SyncGroupRequestAssignment().setMemberId(member).setAssignment(new byte[] {3, 4})));
    }

    private static HeartbeatRequestData heartbeatOf(String group, String member, int generation) {
        return new HeartbeatRequestData().setGroupId(group).setMemberId(member).setGenerationId(generation);
    }

    private static LeaveGroupRequestData leaving(int version, String group, String... members) {
        LeaveGroupRequestData request = new LeaveGroupRequestData().setGroupId(group);
        return version >= MANY_LEAVE_FROM
                ? request.setMembers(Arrays.stream(members)
                        .map(member -> new MemberIdentity().setMemberId(member))
                        .toList())
                : request.setMemberId(members[0]);
    }
}

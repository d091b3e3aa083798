package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.GroupRequests.MANY_KEYS_FROM;
import static io.flotilla.suite.differential.request.GroupRequests.coordinatorOf;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.HeartbeatRequestData;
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

    /** From this version on, a new member first receives its id and then joins again with it. */
    private static final int JOIN_TWICE_FROM = 4;

    private static final int STATIC_FROM = 5;
    private static final int MANY_LEAVE_FROM = 3;

    private GroupScenarios() {}

    static void run(RecordingClient client) throws IOException {
        findCoordinator(client);
        join(client);
    }

    private static void findCoordinator(RecordingClient client) throws IOException {
        Groups.coordinator(client, "group");
        for (int version : client.versions(ApiMessageType.FIND_COORDINATOR)) {
            client.call("of a group", version, coordinatorOf(version, 0, "group"));
            client.call("of no group", version, coordinatorOf(version, 0, ""));
            if (version >= 1) {
                client.call("of an unknown kind", version, coordinatorOf(version, 9, "group"));
            }
            if (version >= MANY_KEYS_FROM) {
                client.call("of two groups", version, coordinatorOf(version, 0, "group", "other"));
                client.call("of nothing", version, coordinatorOf(version, 0));
            }
        }
    }

    private static void join(RecordingClient client) throws IOException {
        for (int version : client.versions(ApiMessageType.JOIN_GROUP)) {
            String group = "joined-" + version;
            client.call("without a group", version, joining("", ""));

            client.call("an unknown member", version, joining("strange-" + group, "nobody"));
            client.call(
                    "without protocols",
                    version,
                    joining("no-" + group, "").setProtocols(new JoinGroupRequestProtocolCollection()));
            client.call(
                    "without a protocol type",
                    version,
                    joining("un" + group, "").setProtocolType(""));
            JoinGroupResponseData joined =
                    client.call("a new member", version, joining(group, ""), new JoinGroupResponseData());
            if (version >= JOIN_TWICE_FROM) {
                joined = client.call("with the id it was given", version, joining(group, joined.memberId()), joined);
            }
            syncAndLeave(client, version, group, joined);
            if (version >= STATIC_FROM) {
                replace(client, version, "static-" + version);
            }
        }
        for (int millis : new int[] {1, Integer.MAX_VALUE}) {
            client.call(
                    "a session of " + millis + " ms by default",
                    joining("session-" + millis, "").setSessionTimeoutMs(millis));
        }
    }

    /** Restarts a static member, which fences its previous instance. */
    private static void replace(RecordingClient client, int version, String group) throws IOException {
        JoinGroupResponseData first = client.call(
                "a static member", version, joining(group, "").setGroupInstanceId("one"), new JoinGroupResponseData());
        int sync = atMost(client.versions(ApiMessageType.SYNC_GROUP), version);
        client.call(
                "of a static member",
                sync,
                syncOf(group, first.memberId(), first.generationId()).setGroupInstanceId("one"));
        JoinGroupResponseData second = client.call(
                "a static member that starts again",
                version,
                joining(group, "").setGroupInstanceId("one"),
                new JoinGroupResponseData());
        client.call(
                "a static member with another's id",
                version,
                joining(group, "nobody").setGroupInstanceId("one"));
        int heartbeat = atMost(client.versions(ApiMessageType.HEARTBEAT), version);
        client.call(
                "of a static member's previous instance",
                heartbeat,
                heartbeatOf(group, first.memberId(), first.generationId()).setGroupInstanceId("one"));
        client.call(
                "of a static member",
                heartbeat,
                heartbeatOf(group, second.memberId(), second.generationId()).setGroupInstanceId("one"));
        int leave = atMost(client.versions(ApiMessageType.LEAVE_GROUP), version);
        LeaveGroupRequestData byName = leaving(leave, group, "");
        byName.members().get(0).setGroupInstanceId("one");
        client.call("of a static member by its name", leave, byName);
    }

    /** Has the only member of a group sync, send heartbeats, commit and leave. */
    private static void syncAndLeave(RecordingClient client, int version, String group, JoinGroupResponseData member)
            throws IOException {
        String id = member.memberId();
        int generation = member.generationId();
        int sync = atMost(client.versions(ApiMessageType.SYNC_GROUP), version);
        client.call("of another generation", sync, syncOf(group, id, generation + 1));
        client.call("of an unknown member", sync, syncOf(group, "nobody", generation));
        client.call("of an unknown group", sync, syncOf("missing", id, generation));
        client.call("usual", sync, syncOf(group, id, generation));
        client.call("once more", sync, syncOf(group, id, generation));
        if (sync >= 5) {
            client.call(
                    "by another protocol", sync, syncOf(group, id, generation).setProtocolName("other"));
        }
        int heartbeat = atMost(client.versions(ApiMessageType.HEARTBEAT), version);
        client.call("usual", heartbeat, heartbeatOf(group, id, generation));
        client.call("of another generation", heartbeat, heartbeatOf(group, id, generation + 1));
        client.call("of an unknown member", heartbeat, heartbeatOf(group, "nobody", generation));
        client.call("of an unknown group", heartbeat, heartbeatOf("missing", id, generation));
        OffsetScenarios.commitAsMember(client, version, group, id, generation);
        int leave = atMost(client.versions(ApiMessageType.LEAVE_GROUP), version);
        client.call("of an unknown member", leave, leaving(leave, group, "nobody"));
        client.call("of an unknown group", leave, leaving(leave, "missing", id));
        client.call("usual", leave, leaving(leave, group, id));
        client.call("once more", leave, leaving(leave, group, id));
        client.call("of a member that has left", heartbeat, heartbeatOf(group, id, generation));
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

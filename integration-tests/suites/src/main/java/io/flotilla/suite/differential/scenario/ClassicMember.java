package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.GroupRequests.offsetCommit;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolAssignment;
import io.flotilla.thirdparty.kafka.common.message.ConsumerProtocolSubscription;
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
import io.flotilla.thirdparty.kafka.common.message.SyncGroupResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.ByteBufferAccessor;
import io.flotilla.thirdparty.kafka.common.protocol.MessageUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A consumer in the classic protocol, driven request by request. It has its own connection, because JoinGroup and
 * SyncGroup wait for the other members. Its member id is compared by its name.
 */
final class ClassicMember {
    private static final int JOIN = 9;
    private static final int SYNC = 5;
    private static final int HEARTBEAT = 4;
    private static final short EMBEDDED_VERSION = 3;
    private static final int TIMEOUT_MILLIS = 60_000;

    private final RecordingClient client;
    private final String name;
    private final String topic;
    private final JoinGroupRequestData join;
    private JoinGroupResponseData joined = new JoinGroupResponseData();

    ClassicMember(RecordingClient client, String group, String name, String topic) throws IOException {
        this.client = Groups.coordinator(client, group);
        this.name = name;
        this.topic = topic;
        this.join = new JoinGroupRequestData()
                .setGroupId(group)
                .setSessionTimeoutMs(TIMEOUT_MILLIS)
                .setRebalanceTimeoutMs(TIMEOUT_MILLIS)
                .setProtocolType("consumer");
        offer(new ConsumerProtocolSubscription(), "range");
    }

    /** Returns the request that the member joins with, for the scenario to change. */
    JoinGroupRequestData request() {
        return join;
    }

    /** Replaces the member's protocols, most preferred first. */
    void offer(ConsumerProtocolSubscription subscription, String... protocols) {
        byte[] metadata = MessageUtil.toVersionPrefixedBytes(EMBEDDED_VERSION, subscription.setTopics(List.of(topic)));
        join.setProtocols(new JoinGroupRequestProtocolCollection());
        for (String protocol : protocols) {
            join.protocols()
                    .add(new JoinGroupRequestProtocol().setName(protocol).setMetadata(metadata));
        }
    }

    /** Makes the member's first request, which only gets it an id. */
    void requestId() throws IOException {
        adopt(client.callUnrecorded(JOIN, join, new JoinGroupResponseData()));
    }

    void beginJoin() throws IOException {
        if (join.memberId().isEmpty() && join.groupInstanceId() == null) {
            requestId();
        }
        client.send(JOIN, join);
    }

    void finishJoin(String label) throws IOException {
        joined = client.receive(JOIN, new JoinGroupResponseData());
        adopt(joined);
        client.record(labeled(label), JOIN, joined);
    }

    private void adopt(JoinGroupResponseData response) {
        if (!response.memberId().isEmpty()) {
            join.setMemberId(response.memberId());
            client.recording().alias(response.memberId(), name);
        }
    }

    void join(String label) throws IOException {
        beginJoin();
        finishJoin(label);
    }

    /** @param members get two partitions each, in this order; empty unless this member is the leader */
    void beginSync(ClassicMember... members) throws IOException {
        SyncGroupRequestData sync = new SyncGroupRequestData()
                .setGroupId(join.groupId())
                .setMemberId(join.memberId())
                .setGroupInstanceId(join.groupInstanceId())
                .setGenerationId(joined.generationId())
                .setProtocolType(join.protocolType())
                .setProtocolName(joined.protocolName());
        for (int i = 0; i < members.length; i++) {
            ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
            assignment
                    .assignedPartitions()
                    .add(new ConsumerProtocolAssignment.TopicPartition()
                            .setTopic(topic)
                            .setPartitions(List.of(2 * i, 2 * i + 1)));
            sync.assignments()
                    .add(new SyncGroupRequestAssignment()
                            .setMemberId(members[i].join.memberId())
                            .setAssignment(MessageUtil.toVersionPrefixedBytes(EMBEDDED_VERSION, assignment)));
        }
        client.send(SYNC, sync);
    }

    void finishSync(String label) throws IOException {
        SyncGroupResponseData synced = client.receive(SYNC, new SyncGroupResponseData());
        client.record(labeled(label), SYNC, synced);
        client.note(ApiMessageType.SYNC_GROUP, labeled(label + ", partitions"), partitionCount(synced.assignment()));
    }

    private static int partitionCount(byte[] assignment) {
        if (assignment.length == 0) {
            return 0;
        }
        ByteBufferAccessor bytes = new ByteBufferAccessor(ByteBuffer.wrap(assignment));
        short version = bytes.readShort();
        return new ConsumerProtocolAssignment(bytes, version)
                .assignedPartitions().stream()
                        .mapToInt(assigned -> assigned.partitions().size())
                        .sum();
    }

    void sync(String label, ClassicMember... members) throws IOException {
        beginSync(members);
        finishSync(label);
    }

    /** Starts a group of one. */
    void joinAlone(String label) throws IOException {
        join(label);
        sync(label, this);
    }

    /** Has another member join, or join again, the stable group that this one leads, and completes the rebalance. */
    void admit(String label, ClassicMember other) throws IOException {
        other.beginJoin();
        awaitRebalance(label);
        join(label);
        other.finishJoin(label);
        other.beginSync();
        sync(label, this, other);
        other.finishSync(label);
    }

    void heartbeat(String label) throws IOException {
        client.call(labeled(label), heartbeatRequest());
    }

    void awaitRebalance(String label) throws IOException {
        client.callUntil(
                labeled(label),
                HEARTBEAT,
                heartbeatRequest(),
                new HeartbeatResponseData(),
                beat -> beat.errorCode() != 0);
    }

    private HeartbeatRequestData heartbeatRequest() {
        return new HeartbeatRequestData()
                .setGroupId(join.groupId())
                .setMemberId(join.memberId())
                .setGroupInstanceId(join.groupInstanceId())
                .setGenerationId(joined.generationId());
    }

    void commit(String label) throws IOException {
        client.call(
                labeled(label),
                offsetCommit(client, join.groupId(), topic, 0, 1)
                        .setMemberId(join.memberId())
                        .setGroupInstanceId(join.groupInstanceId())
                        .setGenerationIdOrMemberEpoch(joined.generationId()));
    }

    void leave(String label) throws IOException {
        client.call(
                labeled(label),
                new LeaveGroupRequestData()
                        .setGroupId(join.groupId())
                        .setMembers(List.of(new MemberIdentity()
                                .setMemberId(join.memberId())
                                .setGroupInstanceId(join.groupInstanceId()))));
    }

    private String labeled(String label) {
        return label + " (" + name + ")";
    }
}

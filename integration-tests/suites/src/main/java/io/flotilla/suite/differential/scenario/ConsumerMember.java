package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.GroupRequests.OFFSETS_BY_ID;
import static io.flotilla.suite.differential.request.GroupRequests.offsetCommit;

import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import io.flotilla.thirdparty.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** A member in the consumer protocol, driven request by request. Its name is also its member id. */
final class ConsumerMember {
    static final int LEAVE = -1;
    static final int LEAVE_TEMPORARILY = -2;

    private static final int HEARTBEAT = 1;
    private static final int REBALANCE_MILLIS = 60_000;

    private final RecordingClient client;
    private final String topic;
    private final ConsumerGroupHeartbeatRequestData join;
    private int epoch;
    private List<ConsumerGroupHeartbeatRequestData.TopicPartitions> assigned = List.of();

    ConsumerMember(RecordingClient client, String group, String name, String topic) throws IOException {
        this.client = Groups.coordinator(client, group);
        this.topic = topic;
        this.join = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(name)
                .setRebalanceTimeoutMs(REBALANCE_MILLIS)
                .setSubscribedTopicNames(List.of(topic))
                .setTopicPartitions(List.of());
        client.recording().alias(name, name);
    }

    /** Returns the request that the member joins with, for the scenario to change. */
    ConsumerGroupHeartbeatRequestData request() {
        return join;
    }

    int epoch() {
        return epoch;
    }

    /** Returns the partitions that the coordinator assigned last. */
    List<Integer> partitions() {
        return assigned.stream().flatMap(each -> each.partitions().stream()).toList();
    }

    void join(String label) throws IOException {
        assigned = List.of();
        call(label, join);
    }

    /** Returns a heartbeat that reports no change. */
    ConsumerGroupHeartbeatRequestData heartbeat() {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(join.groupId())
                .setMemberId(join.memberId())
                .setInstanceId(join.instanceId())
                .setMemberEpoch(epoch);
    }

    /** Returns a heartbeat that acknowledges the last assignment. */
    ConsumerGroupHeartbeatRequestData acknowledgement() {
        return heartbeat().setTopicPartitions(assigned);
    }

    void call(String label, ConsumerGroupHeartbeatRequestData request) throws IOException {
        client.record(labeled(label), HEARTBEAT, exchange(request));
    }

    private ConsumerGroupHeartbeatResponseData exchange(ConsumerGroupHeartbeatRequestData request) throws IOException {
        ConsumerGroupHeartbeatResponseData response =
                client.callUnrecorded(HEARTBEAT, request, new ConsumerGroupHeartbeatResponseData());
        if (response.errorCode() == 0 && response.memberEpoch() > 0) {
            epoch = response.memberEpoch();
        }
        if (response.assignment() != null) {
            assigned = response.assignment().topicPartitions().stream()
                    .map(each -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                            .setTopicId(each.topicId())
                            .setPartitions(each.partitions()))
                    .toList();
        }
        return response;
    }

    /** Sends heartbeats until the member is assigned this many partitions or gets an error, and acknowledges nothing. */
    void awaitAssignment(String label, int count) throws IOException {
        awaitAssignment(label, count, this::heartbeat);
    }

    private void awaitAssignment(String label, int count, Supplier<ConsumerGroupHeartbeatRequestData> request)
            throws IOException {
        client.await(
                count + " partitions: " + labeled(label),
                () -> exchange(request.get()).errorCode() != 0 || partitions().size() == count);
        client.note(
                ApiMessageType.CONSUMER_GROUP_HEARTBEAT,
                labeled(label + ", partitions"),
                partitions().size());
    }

    /** Acknowledges every assignment, until the member owns this many partitions. */
    void reconcile(String label, int count) throws IOException {
        awaitAssignment(label, count, this::acknowledgement);
        exchange(acknowledgement());
    }

    void leave(String label, int leavingEpoch) throws IOException {
        call(label, heartbeat().setMemberEpoch(leavingEpoch));
    }

    /** Commits an offset. Only the error is recorded, because the assignor chooses the partitions. */
    void commit(String label, int partition, int memberEpoch) throws IOException {
        OffsetCommitResponseData response = client.callUnrecorded(
                OFFSETS_BY_ID,
                offsetCommit(client, join.groupId(), topic, partition, 1)
                        .setMemberId(join.memberId())
                        .setGenerationIdOrMemberEpoch(memberEpoch),
                new OffsetCommitResponseData());
        client.note(
                ApiMessageType.OFFSET_COMMIT,
                labeled(label),
                Errors.forCode(response.topics().get(0).partitions().get(0).errorCode()));
    }

    private String labeled(String label) {
        return label + " (" + join.memberId() + ")";
    }
}

package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.NEWEST_METADATA;
import static io.flotilla.suite.differential.request.AdminRequests.assignedTopic;
import static io.flotilla.suite.differential.request.AdminRequests.describeLogDirs;
import static io.flotilla.suite.differential.request.AdminRequests.describePartitions;
import static io.flotilla.suite.differential.request.AdminRequests.metadataOf;
import static io.flotilla.suite.differential.request.DataRequests.FETCH_BY_ID;
import static io.flotilla.suite.differential.request.DataRequests.LATEST;
import static io.flotilla.suite.differential.request.DataRequests.PRODUCE_BY_ID;
import static io.flotilla.suite.differential.request.DataRequests.deleteRecords;
import static io.flotilla.suite.differential.request.DataRequests.describeProducers;
import static io.flotilla.suite.differential.request.DataRequests.epochEnd;
import static io.flotilla.suite.differential.request.DataRequests.fetch;
import static io.flotilla.suite.differential.request.DataRequests.listOffsets;
import static io.flotilla.suite.differential.request.DataRequests.partitionData;
import static io.flotilla.suite.differential.request.DataRequests.produce;
import static io.flotilla.suite.differential.request.DataRequests.withLeaderEpoch;
import static io.flotilla.suite.differential.request.GroupRequests.coordinatorOf;
import static io.flotilla.suite.differential.request.GroupRequests.deleteGroups;
import static io.flotilla.suite.differential.request.GroupRequests.describeConsumerGroups;
import static io.flotilla.suite.differential.request.GroupRequests.describeGroups;
import static io.flotilla.suite.differential.request.GroupRequests.offsetCommit;
import static io.flotilla.suite.differential.request.GroupRequests.offsetDelete;
import static io.flotilla.suite.differential.request.GroupRequests.offsetFetch;

import io.flotilla.suite.differential.request.Batches;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.DescribeClusterRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.FetchResponseData;
import io.flotilla.thirdparty.kafka.common.message.FindCoordinatorResponseData;
import io.flotilla.thirdparty.kafka.common.message.HeartbeatRequestData;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData;
import io.flotilla.thirdparty.kafka.common.message.SyncGroupRequestData;
import io.flotilla.thirdparty.kafka.common.protocol.ApiMessage;
import java.io.IOException;
import java.util.List;

/** Requests to leaders, to followers, to brokers without a replica, and to brokers that are not the coordinator. */
final class ReplicaScenarios {
    private static final int FETCH_FROM_FOLLOWERS = 11;
    private static final int FIND_ONE = 3;

    private ReplicaScenarios() {}

    static void followers(RecordingClient client) throws IOException {
        String topic = "led";
        client.setArbitrary("controller_id", "log_dir", "usable_bytes");
        Topics.create(client, assignedTopic(topic, List.of(List.of(1, 2), List.of(3, 1))));
        Topics.append(client, topic, 0, Batches.of(3));
        awaitReplica(client.connect(2), topic, 3);
        List<String> labels = List.of("to the leader", "to a follower", "to a broker without a replica");
        for (int broker : client.recording().brokerIds()) {
            read(client.connect(broker), labels.get(broker - 1), topic);
        }
        for (int broker : client.recording().brokerIds()) {
            RecordingClient writer = client.connect(broker);
            for (int version : client.versions(ApiMessageType.PRODUCE)) {
                writer.call(labels.get(broker - 1), version, produce(client, version, topic, 0, Batches.of(1)));
            }
        }

        ProduceRequestData both = produce(client, topic, 0, Batches.of(1));
        both.topicData()
                .iterator()
                .next()
                .setPartitionData(List.of(partitionData(0, Batches.of(1)), partitionData(1, Batches.of(1))));
        client.call("to the leader of one of two partitions", both);

        RecordingClient follower = client.connect(2);
        follower.send(PRODUCE_BY_ID, produce(client, topic, 0, Batches.of(1)).setAcks((short) 0));
        follower.call("with acks=0 to a follower, and another", produce(client, topic, 0, Batches.of(1)));
    }

    /** Waits until a follower serves the records up to an offset. */
    private static void awaitReplica(RecordingClient follower, String topic, long highWatermark) throws IOException {
        follower.await(
                "a follower of " + topic,
                () -> partitionOf(follower.callUnrecorded(
                                        FETCH_BY_ID, fetch(follower, topic, 0, 0), new FetchResponseData()))
                                .highWatermark()
                        == highWatermark);
    }

    private static FetchResponseData.PartitionData partitionOf(FetchResponseData response) {
        return response.responses().get(0).partitions().get(0);
    }

    private static void read(RecordingClient broker, String label, String topic) throws IOException {
        int epoch = Topics.leaderEpoch(broker, topic);
        broker.call(label, metadataOf(NEWEST_METADATA, topic));
        broker.call(label, describePartitions(topic));
        broker.call(label, new DescribeClusterRequestData());
        broker.call(label, describeLogDirs(topic, 0, 1));
        for (int version : broker.versions(ApiMessageType.FETCH)) {
            broker.call(label, version, fetch(broker, version, topic, 0, 0));
        }
        broker.call(label + ", after the end", fetch(broker, topic, 0, 99));
        broker.call(label + ", with the leader's epoch", withLeaderEpoch(fetch(broker, topic, 0, 0), epoch));
        broker.call(label + ", with a future epoch", withLeaderEpoch(fetch(broker, topic, 0, 0), epoch + 9));
        for (int version : broker.versions(ApiMessageType.LIST_OFFSETS)) {
            broker.call(label, version, listOffsets(topic, 0, LATEST));
        }
        broker.call(label, epochEnd(topic, 0, epoch, epoch));
        broker.call(label, describeProducers(topic, 0));
        broker.call(label, deleteRecords(topic, 0, 0));
    }

    /** The leader sends a consumer to the replica in the consumer's rack. */
    static void racks(RecordingClient client) throws IOException {
        String topic = "nearest";
        Topics.create(client, assignedTopic(topic, List.of(List.of(1, 2))));
        Topics.append(client, topic, 0, Batches.of(3));
        RecordingClient follower = client.connect(2);
        awaitReplica(follower, topic, 3);
        client.callUntil(
                "from a follower's rack, at the end",
                FETCH_BY_ID,
                fetch(client, topic, 0, 3).setRackId("rack-2"),
                new FetchResponseData(),
                response -> partitionOf(response).preferredReadReplica() >= 0);
        for (int version : client.versions(ApiMessageType.FETCH)) {
            if (version >= FETCH_FROM_FOLLOWERS) {
                for (String rack : List.of("rack-1", "rack-2", "rack-3", "unknown")) {
                    FetchRequestData request =
                            fetch(client, version, topic, 0, 0).setRackId(rack);
                    client.call("from " + rack + " to the leader", version, request);
                    follower.call("from " + rack + " to a follower", version, request);
                }
            }
        }
        FetchRequestData patient =
                fetch(client, topic, 0, 3).setRackId("rack-2").setMinBytes(1).setMaxWaitMs(60_000);
        client.call("a redirection does not wait", patient);
        client.call(
                "from a follower's rack, after the end",
                fetch(client, topic, 0, 99).setRackId("rack-2"));

        follower.send(FETCH_BY_ID, patient);
        Topics.append(client, topic, 0, Batches.of(1));
        follower.record(
                "a follower waits for records", FETCH_BY_ID, follower.receive(FETCH_BY_ID, new FetchResponseData()));

        client.call("with a follower", deleteRecords(topic, 0, 3));
        // Kafka responds once all live replicas have deleted the records, and Flotilla once a majority has logged it.
        follower.callUntil(
                "deleted records at a follower",
                FETCH_BY_ID,
                fetch(client, topic, 0, 0).setRackId("rack-2"),
                new FetchResponseData(),
                response -> partitionOf(response).errorCode() != 0);
    }

    /** Each cluster chooses its coordinator, so brokers are compared by their role. */
    static void coordinators(RecordingClient client) throws IOException {
        String group = "coordinated";
        String label = "to another broker than the coordinator";
        Topics.create(client, group, 1);
        int coordinator = Groups.coordinatorId(client, group);
        client.connect(coordinator).call("to the coordinator", offsetCommit(client, group, group, 0, 1));
        Topics.awaitMetadata(client);
        for (int broker : client.recording().brokerIds()) {
            int named = client.connect(broker)
                    .callUnrecorded(FIND_ONE, coordinatorOf(FIND_ONE, 0, group), new FindCoordinatorResponseData())
                    .nodeId();
            client.note(ApiMessageType.FIND_COORDINATOR, "broker " + broker + " agrees", named == coordinator);
        }

        RecordingClient other =
                client.connect(coordinator % client.recording().brokerIds().size() + 1);
        for (int version : other.versions(ApiMessageType.OFFSET_COMMIT)) {
            other.call(label, version, offsetCommit(other, version, group, group, 0, 2, ""));
        }
        for (int version : other.versions(ApiMessageType.OFFSET_FETCH)) {
            other.call(label, version, offsetFetch(other, version, group, group, 0));
        }
        JoinGroupRequestData join = new ClassicMember(client, group, "a", group).request();
        for (ApiMessage request : List.of(
                join,
                new SyncGroupRequestData()
                        .setGroupId(group)
                        .setMemberId("a")
                        .setProtocolType("consumer")
                        .setProtocolName("range"),
                new HeartbeatRequestData().setGroupId(group).setMemberId("a"),
                new ConsumerMember(client, group, "a", group).request(),
                describeGroups(group),
                describeConsumerGroups(group),
                offsetDelete(group, group, 0),
                deleteGroups(group))) {
            for (int version : other.versions(ApiMessageType.fromApiKey(request.apiKey()))) {
                other.call(label, version, request);
            }
        }
        other.call(
                label,
                new LeaveGroupRequestData()
                        .setGroupId(group)
                        .setMembers(List.of(new MemberIdentity().setMemberId("a"))));
        other.note(ApiMessageType.LIST_GROUPS, label, Groups.list(other, new ListGroupsRequestData(), group));
    }
}

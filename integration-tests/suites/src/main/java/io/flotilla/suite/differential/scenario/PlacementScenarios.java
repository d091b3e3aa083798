package io.flotilla.suite.differential.scenario;

import static io.flotilla.suite.differential.request.AdminRequests.CREATE_WITHOUT_CONFIGS;
import static io.flotilla.suite.differential.request.AdminRequests.NEWEST_METADATA;
import static io.flotilla.suite.differential.request.AdminRequests.assignedTopic;
import static io.flotilla.suite.differential.request.AdminRequests.createPartitions;
import static io.flotilla.suite.differential.request.AdminRequests.createTopics;
import static io.flotilla.suite.differential.request.AdminRequests.describePartitions;
import static io.flotilla.suite.differential.request.AdminRequests.electLeaders;
import static io.flotilla.suite.differential.request.AdminRequests.listReassignments;
import static io.flotilla.suite.differential.request.AdminRequests.metadataOf;
import static io.flotilla.suite.differential.request.AdminRequests.newTopic;
import static io.flotilla.suite.differential.request.AdminRequests.reassignment;
import static io.flotilla.suite.differential.request.AdminRequests.withConfig;
import static io.flotilla.suite.differential.request.DataRequests.LATEST;
import static io.flotilla.suite.differential.request.DataRequests.epochEnd;
import static io.flotilla.suite.differential.request.DataRequests.fetch;
import static io.flotilla.suite.differential.request.DataRequests.listOffsets;
import static io.flotilla.suite.differential.request.DataRequests.produce;
import static io.flotilla.suite.differential.request.DataRequests.withLeaderEpoch;

import io.flotilla.cluster.Brokers;
import io.flotilla.suite.differential.request.Batches;
import io.flotilla.suite.differential.wire.RecordingClient;
import io.flotilla.thirdparty.kafka.common.message.ApiMessageType;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import io.flotilla.thirdparty.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import io.flotilla.thirdparty.kafka.common.message.DescribeClusterRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListPartitionReassignmentsResponseData;
import io.flotilla.thirdparty.kafka.common.message.MetadataResponseData;
import io.flotilla.thirdparty.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Replica assignments, reassignments and leader elections on three brokers, also while one of them is stopped. */
final class PlacementScenarios {
    private static final byte UNCLEAN = 1;

    /** Long enough for Kafka to elect a controller, and then to fence a broker. */
    private static final Duration FENCING_TIMEOUT = Duration.ofSeconds(60);

    private PlacementScenarios() {}

    static void assign(RecordingClient client) throws IOException {
        String topic = "assigned";
        Topics.create(client, assignedTopic(topic, List.of(List.of(3, 1), List.of(3, 2), List.of(2, 3))));
        client.call("assigned replicas", describePartitions(topic));
        client.call("assigned replicas", createPartitions(topic, 5, List.of(List.of(3, 1), List.of(1, 2))));
        Topics.awaitLeaders(client, topic, 5);
        client.call("assigned replicas of new partitions", describePartitions(topic));
        client.call("another replication factor", createPartitions(topic, 6, List.of(List.of(1))));
        client.call("a broker twice", createPartitions(topic, 6, List.of(List.of(1, 1))));
        client.call("no brokers", createPartitions(topic, 6, List.of(List.of())));

        refuse(client, "a broker twice", assignedTopic("twice", List.of(List.of(1, 1))));
        refuse(client, "no brokers", assignedTopic("nowhere", List.of(List.of())));
        refuse(client, "a negative broker", assignedTopic("negative", List.of(List.of(-1))));
        refuse(client, "unequal replica counts", assignedTopic("unequal", List.of(List.of(1), List.of(1, 2))));
        refuse(
                client,
                "an assignment and a count",
                assignedTopic("counted", List.of(List.of(1))).setNumPartitions(1));
        refuse(
                client,
                "an assignment and a replication factor",
                assignedTopic("factored", List.of(List.of(1))).setReplicationFactor((short) 1));
        CreatableTopic gap = newTopic("gap", -1, -1);
        gap.assignments()
                .add(new CreatableReplicaAssignment().setPartitionIndex(1).setBrokerIds(List.of(1)));
        refuse(client, "an assignment without partition 0", gap);
        refuse(client, "four replicas on three brokers", newTopic("four", 1, 4));

        Topics.create(client, withConfig(newTopic("spread", 6, 2), "min.insync.replicas", "2"));
        client.note(
                ApiMessageType.METADATA,
                "the leaders of six partitions",
                Topics.partitions(client, "spread").stream()
                        .map(MetadataResponsePartition::leaderId)
                        .sorted()
                        .toList());
        client.call(
                "min.insync.replicas of all replicas",
                CREATE_WITHOUT_CONFIGS,
                createTopics(withConfig(newTopic("all-in-sync", 1, 3), "min.insync.replicas", "3")));
    }

    private static void refuse(RecordingClient client, String label, CreatableTopic topic) throws IOException {
        client.call(label, createTopics(topic));
    }

    static void reassign(RecordingClient client) throws IOException {
        String topic = "moved";
        Topics.create(client, withConfig(assignedTopic(topic, List.of(List.of(1, 2))), "cleanup.policy", "compact"));
        Topics.append(client, topic, 0, Batches.keyed("a", "1", 0));
        int firstEpoch = Topics.leaderEpoch(client, topic);

        move(client, "a replica is added", topic, List.of(1, 2, 3));
        move(client, "the order changes", topic, List.of(2, 3, 1));
        client.call("a new preferred leader", electLeaders(topic, 0));
        awaitPlacement(client, topic, partition -> partition.leaderId() == 2);
        client.call("the preferred leader leads", electLeaders(topic, 0));
        client.call(
                "an unclean election of a partition with a leader",
                electLeaders(topic, 0).setElectionType(UNCLEAN));
        client.call("of an unknown topic", electLeaders("missing", 0));

        RecordingClient leader = client.connect(2);
        int epoch = Topics.leaderEpoch(leader, topic);
        client.call("to the former leader", produce(client, topic, 0, Batches.keyed("b", "1", 1)));
        leader.call("the last epoch, before the new leader writes", epochEnd(topic, 0, epoch, firstEpoch));
        leader.call("to the new leader", produce(client, topic, 0, Batches.keyed("b", "2", 1)));
        leader.call("the last epoch", epochEnd(topic, 0, epoch, firstEpoch));
        leader.call("the new epoch", epochEnd(topic, 0, epoch, epoch));
        leader.call("knowing an old epoch", epochEnd(topic, 0, firstEpoch, firstEpoch));
        leader.call("with an old epoch", withLeaderEpoch(fetch(client, topic, 0, 0), firstEpoch));
        leader.call("with an old epoch", withLeaderEpoch(listOffsets(topic, 0, LATEST), firstEpoch));

        client.call(
                "a forbidden change of the replication factor",
                reassignment(topic, 0, List.of(3)).setAllowReplicationFactorChange(false));
        move(client, "the leader is removed", topic, List.of(3));
        client.connect(3).call("after a reassignment", fetch(client, topic, 0, 0));
        leader.call("to a removed replica", fetch(client, topic, 0, 0));
        client.call("of an unknown topic", reassignment("missing", 0, List.of(1)));
        client.call("of an unknown topic", listReassignments("missing", 0));
    }

    private static void move(RecordingClient client, String label, String topic, List<Integer> brokers)
            throws IOException {
        client.call(label, reassignment(topic, 0, brokers));
        client.callUntil(
                label,
                0,
                listReassignments(topic, 0),
                new ListPartitionReassignmentsResponseData(),
                response -> response.topics().isEmpty());
        awaitPlacement(client, topic, partition -> partition.replicaNodes().equals(brokers));
        client.call(label, describePartitions(topic));
    }

    private static void awaitPlacement(
            RecordingClient client, String topic, Predicate<MetadataResponsePartition> expected) throws IOException {
        for (int id : client.recording().brokerIds()) {
            RecordingClient broker = client.connect(id);
            broker.await(
                    "the placement of " + topic,
                    () -> expected.test(Topics.partitions(broker, topic).get(0)));
        }
        Topics.awaitLeaders(client, topic, 1);
    }

    /** Kills broker 3. It is not restarted, so this is the last scenario of its cluster. */
    static void stopBroker(RecordingClient client, Brokers brokers) throws IOException {
        client.setArbitrary("controller_id");
        Topics.create(client, assignedTopic("surviving", List.of(List.of(1, 2, 3))));
        Topics.create(client, assignedTopic("offline", List.of(List.of(3))));
        Topics.create(client, assignedTopic("unmoved", List.of(List.of(1))));
        client.call("the stopped broker is preferred", reassignment("surviving", 0, List.of(3, 1, 2)));
        awaitPlacement(
                client, "surviving", partition -> partition.replicaNodes().get(0) == 3);

        brokers.kill9(3);
        client.await(FENCING_TIMEOUT, "broker 3 to be fenced", () -> isFenced(client));
        for (int version : client.versions(ApiMessageType.METADATA)) {
            client.call("a stopped follower", version, metadataOf(version, "surviving"));
            client.call("a partition without a leader", version, metadataOf(version, "offline"));
        }
        client.call("a stopped broker", describePartitions("offline", "surviving"));
        client.call("a stopped broker", new DescribeClusterRequestData());
        client.call("with fenced brokers", new DescribeClusterRequestData().setIncludeFencedBrokers(true));
        client.call("a stopped follower", produce(client, "surviving", 0, Batches.of(1)));
        client.call("a partition without a leader", produce(client, "offline", 0, Batches.of(1)));
        client.call("a partition without a leader", fetch(client, "offline", 0, 0));
        client.call("a stopped preferred leader", electLeaders("surviving", 0));
        client.call(
                "an unclean election without replicas",
                electLeaders("offline", 0).setElectionType(UNCLEAN));
        client.call(
                "three replicas with a stopped broker",
                CREATE_WITHOUT_CONFIGS,
                createTopics(newTopic("degraded", 1, 3)));
        client.call(
                "an assignment with a stopped broker",
                CREATE_WITHOUT_CONFIGS,
                createTopics(assignedTopic("partly", List.of(List.of(3, 1, 2)))));
        client.call(
                "an assignment of only a stopped broker",
                CREATE_WITHOUT_CONFIGS,
                createTopics(assignedTopic("wholly", List.of(List.of(3)))));

        client.call("to a stopped broker", reassignment("unmoved", 0, List.of(3)));
        client.call("in progress", listReassignments("unmoved", 0));
        client.call("cancel one in progress", reassignment("unmoved", 0, null));
        client.callUntil(
                "canceled",
                0,
                listReassignments("unmoved", 0),
                new ListPartitionReassignmentsResponseData(),
                response -> response.topics().isEmpty());
    }

    private static boolean isFenced(RecordingClient client) throws IOException {
        MetadataResponseData metadata =
                client.callUnrecorded(NEWEST_METADATA, metadataOf(NEWEST_METADATA), new MetadataResponseData());
        return metadata.brokers().size() == 2
                && Topics.partitions(client, "offline").get(0).leaderId() < 0
                && Topics.partitions(client, "surviving").get(0).isrNodes().size() == 2;
    }
}

package io.flotilla.broker.kafka;

import static io.flotilla.broker.embedded.ClusterCalls.coordinator;
import static io.flotilla.broker.embedded.ClusterCalls.createTopic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.Broker;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.broker.grpc.WireClient;
import io.flotilla.protocol.v1.CommittedOffset;
import io.flotilla.protocol.v1.DescribeGroupRequest;
import io.flotilla.protocol.v1.FetchOffsetsRequest;
import io.flotilla.protocol.v1.GroupDescription;
import io.flotilla.protocol.v1.GroupState;
import io.flotilla.thirdparty.kafka.common.message.FindCoordinatorRequestData;
import io.flotilla.thirdparty.kafka.common.message.FindCoordinatorResponseData;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetCommitResponseData;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import io.flotilla.thirdparty.kafka.common.message.OffsetFetchResponseData;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups of Kafka's clients on three brokers. */
@Tag("long")
class KafkaGroupsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private static EmbeddedCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = EmbeddedCluster.start(new EmbeddedSettings(3, directory, 0));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Consumer<String, String> consumer(String group, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        settings.put("group.id", group);
        settings.putIfAbsent("auto.offset.reset", "earliest");
        settings.putIfAbsent("enable.auto.commit", "false");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    @Test
    void shouldShareOffsetsWithTheOtherProtocol() {
        createTopic(cluster, "assigned", 2);
        TopicPartition partition = new TopicPartition("assigned", 1);
        try (Consumer<String, String> first = consumer("assigning", Map.of())) {
            first.assign(List.of(partition));
            assertThat(first.committed(Set.of(partition)))
                    .as("by a group that is not there yet")
                    .containsEntry(partition, null);
            first.commitSync(Map.of(partition, new OffsetAndMetadata(7, "note")));
        }

        try (Consumer<String, String> next = consumer("assigning", Map.of());
                WireClient other = new WireClient(coordinator(cluster))) {
            next.assign(List.of(partition, new TopicPartition("assigned", 0)));

            assertThat(next.committed(Set.copyOf(next.assignment())))
                    .containsEntry(partition, new OffsetAndMetadata(7, "note"))
                    .containsEntry(new TopicPartition("assigned", 0), null);
            assertThat(next.position(partition)).isEqualTo(7);
            assertThat(other.groups()
                            .fetchOffsets(FetchOffsetsRequest.newBuilder()
                                    .setGroup("assigning")
                                    .build())
                            .getOffsetsList())
                    .extracting(CommittedOffset::getOffset)
                    .containsExactly(7L);
        }
    }

    @Test
    void shouldCommitAndTellOffsetsInEveryVersionThatNamesTopics() throws IOException {
        createTopic(cluster, "versions", 1);
        try (WireKafka client = new WireKafka(coordinator(cluster).kafka().orElseThrow())) {
            for (int version = 2; version <= 9; version++) {
                OffsetCommitResponseData committed = client.ask(
                        new OffsetCommitRequestData()
                                .setGroupId("old")
                                .setTopics(List.of(new OffsetCommitRequestTopic()
                                        .setName("versions")
                                        .setPartitions(List.of(
                                                new OffsetCommitRequestPartition()
                                                        .setPartitionIndex(0)
                                                        .setCommittedOffset(version),
                                                new OffsetCommitRequestPartition()
                                                        .setPartitionIndex(1)
                                                        .setCommittedOffset(version))))),
                        version,
                        8,
                        new OffsetCommitResponseData());
                assertThat(committed.topics().get(0).partitions())
                        .extracting(OffsetCommitResponseData.OffsetCommitResponsePartition::errorCode)
                        .containsExactly(Errors.NONE.code(), Errors.UNKNOWN_TOPIC_OR_PARTITION.code());

                if (version < 8) {
                    OffsetFetchResponseData told = client.ask(
                            new OffsetFetchRequestData()
                                    .setGroupId("old")
                                    .setTopics(List.of(new OffsetFetchRequestTopic()
                                            .setName("versions")
                                            .setPartitionIndexes(List.of(0, 1, -1)))),
                            version,
                            6,
                            new OffsetFetchResponseData());
                    assertThat(told.topics().get(0).partitions())
                            .extracting(OffsetFetchResponseData.OffsetFetchResponsePartition::committedOffset)
                            .containsExactly((long) version, -1L, -1L);
                }
            }
        }
    }

    @Test
    void shouldNameOneCoordinatorToEverybody() throws IOException {
        int coordinator = coordinator(cluster).nodeId();
        for (Broker broker : cluster.brokers()) {
            try (WireKafka client = new WireKafka(broker.kafka().orElseThrow())) {
                for (int version = 0; version <= 5; version++) {
                    FindCoordinatorRequestData request = new FindCoordinatorRequestData();
                    FindCoordinatorResponseData found = client.ask(
                            version < 4 ? request.setKey("a") : request.setCoordinatorKeys(List.of("a", "b")),
                            version,
                            3,
                            new FindCoordinatorResponseData());

                    if (version < 4) {
                        assertThat(found.nodeId()).isEqualTo(coordinator);
                    } else {
                        assertThat(found.coordinators()).hasSize(2).allMatch(one -> one.nodeId() == coordinator);
                    }
                }
            }
        }
    }

    @Test
    void shouldListAGroupOnceThoughAllBrokersAreAsked() throws Exception {
        createTopic(cluster, "listed", 1);
        TopicPartition partition = new TopicPartition("listed", 0);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.alterConsumerGroupOffsets("listing", Map.of(partition, new OffsetAndMetadata(3)))
                    .all()
                    .get();

            assertThat(admin.listGroups().all().get())
                    .extracting(GroupListing::groupId)
                    .containsOnlyOnce("listing");
        }
    }

    private static PollingConsumer member(String group, String topic, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("session.timeout.ms", "4000");
        settings.put("heartbeat.interval.ms", "300");
        return new PollingConsumer(consumer(group, settings), topic);
    }

    private static void awaitShared(int partitions, PollingConsumer... members) {
        await().atMost(PATIENCE).until(() -> {
            Set<Integer> all = new HashSet<>();
            int sum = 0;
            for (PollingConsumer member : members) {
                all.addAll(member.partitions());
                sum += member.partitions().size();
                if (member.partitions().isEmpty()) {
                    return false;
                }
            }
            return sum == partitions && all.size() == partitions;
        });
    }

    private static void produce(String topic, int partitions, String value) throws Exception {
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            for (int partition = 0; partition < partitions; partition++) {
                producer.send(new ProducerRecord<>(topic, partition, null, value + partition))
                        .get();
            }
        }
    }

    @Test
    void shouldShareATopicAmongConsumersThatComeLeaveAndDie() throws Exception {
        createTopic(cluster, "shared", 4);
        PollingConsumer a = member("sharing", "shared", Map.of());
        PollingConsumer b = member("sharing", "shared", Map.of());
        awaitShared(4, a, b);
        try (WireClient other = new WireClient(coordinator(cluster))) {
            GroupDescription group = other.groups()
                    .describeGroup(DescribeGroupRequest.newBuilder()
                            .setGroup("sharing")
                            .build())
                    .getDescription();
            assertThat(group.getState()).isEqualTo(GroupState.GROUP_STATE_STABLE);
            assertThat(group.getMembersList())
                    .hasSize(2)
                    .allSatisfy(member -> assertThat(member.getTopicsList()).containsExactly("shared"))
                    .allSatisfy(member -> assertThat(member.getPartitionsList()).hasSize(2));
        }

        a.close();
        awaitShared(4, b);

        PollingConsumer c = member("sharing", "shared", Map.of("internal.leave.group.on.close", false));
        awaitShared(4, b, c);
        c.close(); // as if it had died: nobody is told
        awaitShared(4, b);

        produce("shared", 4, "v");
        await().atMost(PATIENCE).until(() -> b.values().size() == 4);
        b.close();
    }

    @Test
    void shouldTakeOnlyWhatMovesFromCooperativeConsumers() {
        createTopic(cluster, "cooperative", 4);
        Map<String, Object> sticky = Map.of("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
        try (PollingConsumer a = member("cooperating", "cooperative", sticky)) {
            awaitShared(4, a);
            try (PollingConsumer b = member("cooperating", "cooperative", sticky)) {
                awaitShared(4, a, b);

                assertThat(a.revoked()).hasSize(2).containsExactlyInAnyOrderElementsOf(b.partitions());
            }
        }
    }

    @Test
    void shouldGoOnWithTheSameGenerationWhenTheCoordinatorDies() throws Exception {
        createTopic(cluster, "surviving", 2);
        try (PollingConsumer a = member("survivors", "surviving", Map.of());
                PollingConsumer b = member("survivors", "surviving", Map.of())) {
            awaitShared(2, a, b);
            int generation = a.generation();

            int dead = coordinator(cluster).nodeId();
            cluster.kill(dead);
            try {
                produce("surviving", 2, "v");
                await().atMost(PATIENCE)
                        .until(() -> a.values().size() == 1 && b.values().size() == 1);

                assertThat(List.of(a.generation(), b.generation())).containsOnly(generation);
            } finally {
                cluster.restart(dead);
            }
        }
    }
}

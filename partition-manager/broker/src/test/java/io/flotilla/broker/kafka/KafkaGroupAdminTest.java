package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.Broker;
import io.flotilla.broker.Page;
import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.broker.grpc.WireClient;
import io.flotilla.broker.grpc.group.WireMember;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.v1.DeleteGroupRequest;
import io.flotilla.protocol.v1.DescribeGroupRequest;
import io.flotilla.thirdparty.kafka.common.message.DeleteGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteGroupsResponseData;
import io.flotilla.thirdparty.kafka.common.message.DescribeGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DescribeGroupsResponseData;
import io.flotilla.thirdparty.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.JoinGroupResponseData;
import io.flotilla.thirdparty.kafka.common.message.LeaveGroupRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsRequestData;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsResponseData;
import io.flotilla.thirdparty.kafka.common.message.ListGroupsResponseData.ListedGroup;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Group administration by Kafka's own admin client and by older request versions. */
class KafkaGroupAdminTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final TopicPartition READ = new TopicPartition("read", 0);
    private static final TopicPartition FORMER = new TopicPartition("former", 0);

    private static EmbeddedCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = EmbeddedCluster.start(new EmbeddedSettings(1, directory, 0));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        admin.createTopics(
                        List.of(new NewTopic(READ.topic(), 2, (short) 1), new NewTopic(FORMER.topic(), 1, (short) 1)))
                .all()
                .get();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static PollingConsumer member(String group) {
        return new PollingConsumer(
                new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                cluster.bootstrapServers(),
                                "group.id",
                                group,
                                "client.id",
                                "reader",
                                "enable.auto.commit",
                                "false"),
                        new StringDeserializer(),
                        new StringDeserializer()),
                READ.topic());
    }

    /** Waits until it has both partitions. */
    private static PollingConsumer reader(String group) {
        PollingConsumer member = member(group);
        await().atMost(PATIENCE).until(() -> member.partitions().size() == 2);
        return member;
    }

    private static void commit(String group, TopicPartition partition, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private static Collection<GroupListing> list(ListGroupsOptions options) throws Exception {
        return admin.listGroups(options).all().get();
    }

    private static ConsumerGroupDescription describe(String group) throws Exception {
        return Objects.requireNonNull(
                admin.describeConsumerGroups(List.of(group)).all().get().get(group));
    }

    @Test
    void shouldReportAGroupInItsFirstRebalanceAlikeEverywhere() throws Exception {
        Broker broker = cluster.brokers().get(0);
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId("forming")
                .setProtocolType("consumer")
                .setSessionTimeoutMs(60_000)
                .setRebalanceTimeoutMs(60_000);
        join.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("range"));
        try (WireKafka kafka = new WireKafka(HostPort.parse(cluster.bootstrapServers()));
                WireClient grpc = new WireClient(broker)) {
            String leader = kafka.ask(join, 3, 6, new JoinGroupResponseData()).memberId();
            try {
                var description = grpc.groups()
                        .describeGroup(DescribeGroupRequest.newBuilder()
                                .setGroup("forming")
                                .build())
                        .getDescription();

                assertThat(describe("forming").groupState()).isEqualTo(GroupState.COMPLETING_REBALANCE);
                assertThat(description.getState()).hasToString("GROUP_STATE_COMPLETING_REBALANCE");
                assertThat(description.getPendingRebalance().getWaitingForList())
                        .containsExactly(leader);
                assertThat(description.hasEmptySince()).isFalse();
                await().atMost(PATIENCE)
                        .until(() ->
                                Page.of(broker, "/metrics").value("flotilla_groups{state=\"completing_rebalance\"}")
                                        == 1);
                assertThatThrownBy(() -> grpc.groups()
                                .deleteGroup(DeleteGroupRequest.newBuilder()
                                        .setGroup("forming")
                                        .build()))
                        .hasMessageContaining("has 1 members");
            } finally {
                kafka.ask(new LeaveGroupRequestData().setGroupId("forming").setMemberId(leader), 0);
            }
        }
    }

    @Test
    void shouldTellOfGroupsOfBothKinds() throws Exception {
        commit("left", READ, 5);
        try (PollingConsumer classic = reader("classic");
                WireClient other = new WireClient(cluster.brokers().get(0))) {
            WireMember served = new WireMember(other, WireMember.open("served", "a", READ.topic()));
            served.settled(2);

            assertThat(list(new ListGroupsOptions()))
                    .extracting(
                            GroupListing::groupId, GroupListing::type, GroupListing::protocol, GroupListing::groupState)
                    .contains(
                            tuple(
                                    "classic",
                                    Optional.of(GroupType.CLASSIC),
                                    "consumer",
                                    Optional.of(GroupState.STABLE)),
                            tuple(
                                    "served",
                                    Optional.of(GroupType.CONSUMER),
                                    "consumer",
                                    Optional.of(GroupState.STABLE)),
                            tuple("left", Optional.of(GroupType.CLASSIC), "", Optional.of(GroupState.EMPTY)));
            assertThat(list(new ListGroupsOptions().inGroupStates(Set.of(GroupState.EMPTY))))
                    .extracting(GroupListing::groupId)
                    .contains("left")
                    .doesNotContain("classic", "served");
            assertThat(list(new ListGroupsOptions().withTypes(Set.of(GroupType.CONSUMER))))
                    .extracting(GroupListing::groupId)
                    .contains("served")
                    .doesNotContain("classic", "left");
            for (String group : List.of("classic", "served")) {
                ConsumerGroupDescription described = describe(group);
                assertThat(described.groupState()).isEqualTo(GroupState.STABLE);
                assertThat(described.members()).hasSize(1);
                assertThat(described.members().iterator().next().assignment().topicPartitions())
                        .containsExactlyInAnyOrder(READ, new TopicPartition(READ.topic(), 1));
            }
            assertThat(describe("classic"))
                    .returns("range", ConsumerGroupDescription::partitionAssignor)
                    .extracting(group -> group.members().iterator().next())
                    .returns("reader", MemberDescription::clientId);
            assertThat(classic.partitions()).hasSize(2);
            served.leave(false);
        }
    }

    @Test
    void shouldDeleteOnlyWhatNobodyUses() throws Exception {
        commit("busy", READ, 5);
        commit("busy", FORMER, 6);
        try (PollingConsumer reader = reader("busy")) {
            assertThatThrownBy(() ->
                            admin.deleteConsumerGroups(List.of("busy")).all().get())
                    .hasCauseInstanceOf(GroupNotEmptyException.class);
            assertThatThrownBy(() -> deleteOffset("busy", READ))
                    .hasCauseInstanceOf(GroupSubscribedToTopicException.class);
            assertThatThrownBy(() -> deleteOffset("busy", new TopicPartition("none", 0)))
                    .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);

            deleteOffset("busy", FORMER);

            assertThat(offsets("busy")).containsOnlyKeys(READ);
            assertThat(reader.partitions()).hasSize(2);
        }
        await().atMost(PATIENCE).until(() -> describe("busy").groupState() == GroupState.EMPTY);

        deleteOffset("busy", READ);
        admin.deleteConsumerGroups(List.of("busy")).all().get();

        assertThat(list(new ListGroupsOptions()))
                .extracting(GroupListing::groupId)
                .doesNotContain("busy");
        assertThatThrownBy(
                        () -> admin.deleteConsumerGroups(List.of("busy")).all().get())
                .hasCauseInstanceOf(GroupIdNotFoundException.class);
        assertThatThrownBy(() -> deleteOffset("busy", READ)).hasCauseInstanceOf(GroupIdNotFoundException.class);
        assertThatThrownBy(() -> describe("busy"))
                .hasCauseInstanceOf(GroupIdNotFoundException.class)
                .hasMessageContaining("there is no group 'busy'");
    }

    private static void deleteOffset(String group, TopicPartition partition) throws Exception {
        admin.deleteConsumerGroupOffsets(group, Set.of(partition)).all().get();
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    @Test
    void shouldAnswerInEveryVersion() throws Exception {
        commit("old", READ, 5);
        try (WireKafka client = new WireKafka(cluster.brokers().get(0).kafka().orElseThrow())) {
            for (int version = 0; version <= 5; version++) {
                ListGroupsResponseData listed =
                        client.ask(new ListGroupsRequestData(), version, 3, new ListGroupsResponseData());

                assertThat(listed.groups()).extracting(ListedGroup::groupId).contains("old");
            }
            for (int version = 0; version <= 6; version++) {
                DescribeGroupsResponseData described = client.ask(
                        new DescribeGroupsRequestData()
                                .setGroups(List.of("old", "none"))
                                .setIncludeAuthorizedOperations(version >= 3),
                        version,
                        5,
                        new DescribeGroupsResponseData());

                assertThat(described.groups())
                        .extracting(DescribedGroup::groupState)
                        .containsExactly("Empty", "Dead");
                assertThat(described.groups().get(1).errorCode())
                        .isEqualTo((version < 6 ? Errors.NONE : Errors.GROUP_ID_NOT_FOUND).code());
            }
            for (int version = 0; version <= 2; version++) {
                assertThat(deleted(client, version, "none")).isEqualTo(Errors.GROUP_ID_NOT_FOUND.code());
            }
            assertThat(deleted(client, 0, "old")).isEqualTo(Errors.NONE.code());
        }
    }

    private static short deleted(WireKafka client, int version, String group) throws IOException {
        return client.ask(
                        new DeleteGroupsRequestData().setGroupsNames(List.of(group)),
                        version,
                        2,
                        new DeleteGroupsResponseData())
                .results()
                .iterator()
                .next()
                .errorCode();
    }
}

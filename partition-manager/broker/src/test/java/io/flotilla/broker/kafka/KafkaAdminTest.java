package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.thirdparty.kafka.common.message.DeleteTopicsRequestData;
import io.flotilla.thirdparty.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import io.flotilla.thirdparty.kafka.common.message.DeleteTopicsResponseData;
import io.flotilla.thirdparty.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own admin client on one broker that creates topics by itself. */
class KafkaAdminTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static EmbeddedCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = EmbeddedCluster.start(new EmbeddedSettings(
                1, directory, 0, Map.of("auto.create.topics.enable", "true", "num.partitions", "2")));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, Optional.empty(), Optional.empty());
    }

    private static void create(NewTopic... topics) throws Exception {
        admin.createTopics(List.of(topics)).all().get();
    }

    private static TopicDescription described(String topic) throws Exception {
        return Objects.requireNonNull(
                admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic));
    }

    private static int partitionsOf(String topic) throws Exception {
        return described(topic).partitions().size();
    }

    private static Config configOf(ConfigResource resource) throws Exception {
        return Objects.requireNonNull(
                admin.describeConfigs(List.of(resource)).all().get().get(resource));
    }

    private static ConfigResource settingsOf(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    @Test
    void shouldCreateTopicsWithTheBrokersDefaults() throws Exception {
        create(topic("plain"), new NewTopic("wide", 5, (short) 1).configs(Map.of("retention.ms", "7000")));

        assertThat(admin.listTopics().names().get()).contains("plain", "wide");
        assertThat(partitionsOf("plain")).isEqualTo(2);
        assertThat(partitionsOf("wide")).isEqualTo(5);
        assertThat(configOf(settingsOf("wide")).get("retention.ms"))
                .returns("7000", ConfigEntry::value)
                .returns(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, ConfigEntry::source);
    }

    @Test
    void shouldTakeSettingsThatSayWhatIsSoAnyway() throws Exception {
        create(topic("careful")
                .configs(Map.of(
                        "cleanup.policy", "delete",
                        "min.insync.replicas", "1",
                        "flush.messages", "1",
                        "segment.index.bytes", "1000")));

        assertThat(configOf(settingsOf("careful")).get("cleanup.policy"))
                .returns("delete", ConfigEntry::value)
                .returns(false, ConfigEntry::isDefault);
        assertThat(configOf(settingsOf("careful")).get("flush.messages").value())
                .isEqualTo("1");
    }

    @Test
    void shouldSayWhyATopicIsNotCreated() throws Exception {
        create(topic("there"));

        assertThatThrownBy(() -> create(topic("there"))).hasCauseInstanceOf(TopicExistsException.class);
        assertThatThrownBy(() -> create(topic("a b"))).hasCauseInstanceOf(InvalidTopicException.class);
        assertThatThrownBy(() -> create(new NewTopic("none", 0, (short) 1)))
                .hasCauseInstanceOf(InvalidPartitionsException.class);
        assertThatThrownBy(() -> create(new NewTopic("copies", 1, (short) 3)))
                .hasCauseInstanceOf(InvalidReplicationFactorException.class);
        assertThatThrownBy(() -> create(topic("keys").configs(Map.of("min.insync.replicas", "0"))))
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("1 or more");
    }

    @Test
    void shouldOnlyCheckWhatIsOnlyToBeChecked() throws Exception {
        admin.createTopics(List.of(topic("maybe")), new CreateTopicsOptions().validateOnly(true))
                .all()
                .get();

        assertThat(admin.listTopics().names().get()).doesNotContain("maybe");
    }

    @Test
    void shouldAcceptARequestForTheCurrentPartitionCount() throws Exception {
        create(new NewTopic("unchanged", 2, (short) 1));

        admin.createPartitions(Map.of("unchanged", NewPartitions.increaseTo(2)))
                .all()
                .get();

        assertThat(partitionsOf("unchanged")).isEqualTo(2);
    }

    @Test
    void shouldGrowAndDeleteTopics() throws Exception {
        create(topic("grown"), topic("byId"));

        admin.createPartitions(Map.of("grown", NewPartitions.increaseTo(3)))
                .all()
                .get();
        assertThat(partitionsOf("grown")).isEqualTo(3);
        assertThatThrownBy(() -> admin.createPartitions(Map.of("grown", NewPartitions.increaseTo(1)))
                        .all()
                        .get())
                .hasCauseInstanceOf(InvalidPartitionsException.class);

        admin.deleteTopics(List.of("grown")).all().get();
        admin.deleteTopics(TopicCollection.ofTopicIds(List.of(described("byId").topicId())))
                .all()
                .get();
        assertThat(admin.listTopics().names().get()).doesNotContain("grown", "byId");
        assertThatThrownBy(() -> admin.deleteTopics(List.of("grown")).all().get())
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
    }

    @Test
    void shouldChangeSettingsOfATopic() throws Exception {
        create(topic("kept"));
        ConfigResource kept = settingsOf("kept");

        change(kept, new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET));
        assertThat(configOf(kept).get("retention.ms").value()).isEqualTo("-1");

        change(
                kept,
                new AlterConfigOp(new ConfigEntry("retention.ms", ""), AlterConfigOp.OpType.DELETE),
                new AlterConfigOp(new ConfigEntry("segment.ms", ""), AlterConfigOp.OpType.DELETE));
        assertThat(configOf(kept).get("retention.ms").value()).isEqualTo("604800000");
    }

    private static void change(ConfigResource resource, AlterConfigOp... changes) throws Exception {
        Map<ConfigResource, Collection<AlterConfigOp>> all = Map.of(resource, List.of(changes));
        admin.incrementalAlterConfigs(all).all().get();
    }

    @Test
    void shouldDescribeTheCluster() throws Exception {
        Collection<Node> nodes = admin.describeCluster().nodes().get();

        assertThat(nodes).extracting(Node::id).containsExactly(1);
        assertThat(admin.describeCluster().controller().get().id()).isEqualTo(1);
        assertThat(configOf(new ConfigResource(ConfigResource.Type.BROKER, "1"))
                        .get("num.partitions")
                        .value())
                .isEqualTo("2");
    }

    @Test
    void shouldCreateATopicThatAProducerNames() throws Exception {
        try (Producer<byte[], byte[]> producer = producer()) {
            producer.send(new ProducerRecord<>("sudden", "a".getBytes(StandardCharsets.UTF_8)))
                    .get();

            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("no topic", new byte[1]))
                            .get())
                    .hasCauseInstanceOf(InvalidTopicException.class);
        }
        await().atMost(PATIENCE)
                .until(() -> Set.copyOf(admin.listTopics().names().get()).contains("sudden"));
        assertThat(partitionsOf("sudden")).isEqualTo(2);
    }

    @Test
    void shouldFindTheRecordWithTheLargestTimestamp() throws Exception {
        create(topic("stamped"));
        try (Producer<byte[], byte[]> producer = producer()) {
            for (long timestamp : new long[] {1000, 3000, 2000}) {
                producer.send(new ProducerRecord<>("stamped", 0, timestamp, null, new byte[1]))
                        .get();
            }
        }

        assertThat(offset("stamped", OffsetSpec.maxTimestamp()))
                .returns(1L, ListOffsetsResultInfo::offset)
                .returns(3000L, ListOffsetsResultInfo::timestamp)
                .satisfies(found -> assertThat(found.leaderEpoch()).isPresent());
        assertThat(offset("stamped", OffsetSpec.earliestLocal()).offset()).isZero();
        assertThat(offset("stamped", OffsetSpec.latestTiered()).offset()).isEqualTo(-1);
    }

    private static ListOffsetsResultInfo offset(String topic, OffsetSpec wanted) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return Objects.requireNonNull(
                admin.listOffsets(Map.of(partition, wanted)).all().get().get(partition));
    }

    private static Producer<byte[], byte[]> producer() {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    @Test
    void shouldSayThatEverythingIsAllowed() throws Exception {
        create(topic("open"));

        assertThat(Objects.requireNonNull(admin.describeTopics(
                                        List.of("open"), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                                .allTopicNames()
                                .get()
                                .get("open"))
                        .authorizedOperations())
                .contains(AclOperation.READ, AclOperation.WRITE);
        assertThat(admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                        .authorizedOperations()
                        .get())
                .contains(AclOperation.CREATE);
    }

    @Test
    void shouldRefuseWhatIsNamedTwiceOrNotAtAll() throws IOException {
        DeleteTopicsRequestData twice = new DeleteTopicsRequestData()
                .setTopics(List.of(new DeleteTopicState().setName("two"), new DeleteTopicState().setName("two")));
        DeleteTopicsRequestData nothing = new DeleteTopicsRequestData().setTopics(List.of(new DeleteTopicState()));

        try (WireKafka wire = new WireKafka(HostPort.parse(cluster.bootstrapServers()))) {
            for (DeleteTopicsRequestData request : List.of(twice, nothing)) {
                assertThat(wire.ask(request, 6, 4, new DeleteTopicsResponseData())
                                .responses())
                        .singleElement()
                        .returns(Errors.INVALID_REQUEST.code(), DeletableTopicResult::errorCode);
            }
        }
    }
}

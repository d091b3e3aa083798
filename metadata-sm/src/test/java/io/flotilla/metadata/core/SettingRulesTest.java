package io.flotilla.metadata.core;

import static io.flotilla.metadata.Fixtures.broker;
import static io.flotilla.metadata.Fixtures.imageAfter;
import static io.flotilla.metadata.Fixtures.rejected;
import static io.flotilla.metadata.Fixtures.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.ImageDelta;
import io.flotilla.metadata.Limits;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.AddPartitions;
import io.flotilla.metadata.MetadataCommand.AlterSettings;
import io.flotilla.metadata.MetadataCommand.AlterTopicConfig;
import io.flotilla.metadata.MetadataCommand.AssignTargets;
import io.flotilla.metadata.MetadataCommand.CreateTopic;
import io.flotilla.metadata.MetadataCommand.DeleteTopic;
import io.flotilla.metadata.MetadataCommand.UndeleteTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.SettingNames;
import io.flotilla.metadata.SettingScope;
import io.flotilla.metadata.TargetReplicas;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.metadata.store.DeltaFormat;
import io.flotilla.metadata.store.ImageFormat;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Run-time settings, and the topic settings that feature level 5 accepts. */
class SettingRulesTest {
    private static final long WEEK_MILLIS = 604_800_000;

    private final MetadataImage fourth = imageAfter(broker(1), topic("t", 1, 1)).withFeatureLevel(4);
    private final MetadataImage fifth = fourth.withFeatureLevel(5);

    private static AlterSettings forAll(String name, String value) {
        return new AlterSettings(SettingScope.CLUSTER, Map.of(name, value), Set.of());
    }

    private static AlterTopicConfig forTopic(String key, String value) {
        return new AlterTopicConfig("t", Map.of(key, value), Set.of());
    }

    private static long retentionOf(MetadataImage image, String topic) {
        return image.topic(topic).orElseThrow().retention().retentionMillis();
    }

    @Test
    void shouldPreferTheTopicsValueToTheClustersAndThatToTheBrokers() {
        Map<String, String> config = Map.of("retention.ms", "1");
        MetadataImage changed = imageAfter(
                fifth,
                new CreateTopic(new UUID(1, 1), "own", 1, 1, config),
                new CreateTopic(new UUID(1, 2), "brokers", 1, 1, config, config.keySet(), List.of()),
                forAll("log.retention.ms", "2"),
                topic("later", 1, 1));

        MetadataImage reverted =
                imageAfter(changed, new AlterSettings(SettingScope.CLUSTER, Map.of(), Set.of("log.retention.ms")));

        assertThat(Stream.of("own", "brokers", "t", "later").map(name -> retentionOf(changed, name)))
                .containsExactly(1L, 2L, 2L, 2L);
        assertThat(Stream.of("own", "brokers", "t", "later").map(name -> retentionOf(reverted, name)))
                .containsExactly(1L, 1L, WEEK_MILLIS, WEEK_MILLIS);
    }

    @Test
    void shouldGiveEveryBrokerTheSameImageThroughCommandsDeltasAndSnapshots() throws IOException {
        List<MetadataCommand> commands = List.of(
                forAll("log.retention.ms", "2"),
                new AlterSettings(
                        SettingScope.broker(1), Map.of(SettingNames.LEADER_THROTTLED_RATE, "5"), Set.of("none")),
                new AlterSettings(
                        SettingScope.group("g"), Map.of(SettingNames.GROUP_SESSION_TIMEOUT, "50000"), Set.of()),
                new CreateTopic(
                        new UUID(1, 1),
                        "placed",
                        1,
                        1,
                        Map.of("segment.ms", "9"),
                        Set.of("segment.ms"),
                        List.of(List.of(1))),
                new AddPartitions("placed", 2, List.of(List.of(1))),
                new AlterTopicConfig("t", Map.of("segment.bytes", "65536"), Set.of(), Set.of("segment.bytes")),
                new AssignTargets(
                        List.of(new TargetReplicas(
                                fifth.topic("t").orElseThrow().partitionId(0),
                                List.of(fifth.broker(1).orElseThrow().peerId()))),
                        true),
                new DeleteTopic("t", 1, 1_000),
                forAll("log.retention.ms", "3"),
                new UndeleteTopic("t"));
        MetadataImage image = fifth;

        for (MetadataCommand command : commands) {
            MetadataImage before = image;
            assertThat(CommandFormat.decode(CommandFormat.encode(command))).isEqualTo(command);
            image = imageAfter(before, command);

            assertThat(image.version()).isEqualTo(before.version() + 1);
            assertThat(ImageFormat.decode(ImageFormat.encode(image))).isEqualTo(image);
            assertThat(DeltaFormat.decode(DeltaFormat.encode(ImageDelta.between(before, image)))
                            .applyTo(before))
                    .isEqualTo(image);
        }
        assertThat(retentionOf(image, "t")).isEqualTo(3);
    }

    @Test
    void shouldStartEveryReplicaWithTheFirstSegmentSize() {
        MetadataImage image = imageAfter(fifth, forAll("log.segment.bytes", "200000"));
        assertThat(image.topic("t").orElseThrow().settings().segmentBytesMax()).isEqualTo(200_000);

        for (String bytes : List.of("65536", "2147483647", "100000")) {
            image = imageAfter(image, forTopic("segment.bytes", bytes));

            Topic topic = image.topic("t").orElseThrow();
            assertThat(topic.settings().segmentBytesMax()).isEqualTo(Math.min(1 << 30, Integer.parseInt(bytes)));
            assertThat(topic.initialSettings().segmentBytesMax()).isEqualTo(128 << 20);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "max.message.bytes, 2147483647", "max.message.bytes, 0", "segment.bytes, 2147483647", "segment.bytes, 1048576",
        "retention.bytes, -2", "min.insync.replicas, 7", "unclean.leader.election.enable, true",
                "message.timestamp.type, LogAppendTime"
    })
    void shouldAcceptWhatKafkaAcceptsFromTheFifthLevel(String key, String value) {
        Topic topic = imageAfter(fifth, forTopic(key, value)).topic("t").orElseThrow();

        assertThat(topic.config()).containsEntry(key, value);
        assertThat(topic.batchBytesMax()).isBetween(0, 16 << 20);
        assertThat(topic.retention().retentionBytes()).isEqualTo(-1);
        assertThat(rejected(fourth, forTopic(key, value)).message()).contains("flotilla cluster upgrade");
    }

    @ParameterizedTest
    @CsvSource({
        "compression.type, none",
        "compression.gzip.level, 0",
        "flush.messages, 0",
        "flush.ms, 9223372036854775808",
        "index.interval.bytes, 2147483648",
        "min.insync.replicas, 0",
        "leader.replication.throttled.replicas, x"
    })
    void shouldStillAcceptWhatEarlierLevelsAcceptAndKafkaRejects(String key, String value) {
        assertThat(TopicConfig.ofKey(key).orElseThrow().validate(value)).isPresent();
        for (MetadataImage image : List.of(fourth, fifth)) {
            assertThat(imageAfter(image, forTopic(key, value))
                            .topic("t")
                            .orElseThrow()
                            .config())
                    .containsEntry(key, value);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "log.retention.ms, -2, is a default for topics",
        "log.cleanup.policy, squeeze, write delete",
        "follower.replication.throttled.rate, -1, from 0",
        "follower.replication.throttled.rate, 9223372036854775808, from 0",
        "listener.name.outside.ssl.keystore.location, /tmp, the broker's file"
    })
    void shouldRejectAnInvalidSetting(String name, String value, String expected) {
        assertThat(rejected(fifth, forAll(name, value)).message()).contains(expected);
    }

    @Test
    void shouldRejectSettingsWithoutAnOwnerOrBelowTheFifthLevel() {
        Map<String, String> rate = Map.of(SettingNames.LEADER_THROTTLED_RATE, "1");

        assertThat(rejected(fifth, new AlterSettings(SettingScope.broker(2), rate, Set.of()))
                        .message())
                .contains("broker 2");
        assertThat(rejected(fifth, new AlterSettings(SettingScope.group("g"), rate, Set.of()))
                        .message())
                .contains("groups have no setting");
        assertThat(rejected(fourth, forAll("log.retention.ms", "1")).message()).contains("flotilla cluster upgrade");
    }

    @Test
    void shouldKeepABoundedNumberOfSettings() {
        MetadataImage image = fifth;
        int perCommand = Limits.RUNTIME_SETTINGS_MAX / 2;

        for (int round = 0; round < 20; round++) {
            Map<String, String> set = IntStream.range(round * perCommand, (round + 1) * perCommand)
                    .boxed()
                    .collect(Collectors.toMap(number -> "name." + number, number -> "1"));
            image = Transition.apply(image, new AlterSettings(SettingScope.CLUSTER, set, Set.of()))
                    .image();
        }

        assertThat(image.settings().size()).isEqualTo(Limits.RUNTIME_SETTINGS_MAX);
        assertThat(rejected(fifth, forAll("name", "x".repeat(10 * Limits.RUNTIME_SETTING_LENGTH_MAX)))
                        .message())
                .contains("255 at most");
    }
}

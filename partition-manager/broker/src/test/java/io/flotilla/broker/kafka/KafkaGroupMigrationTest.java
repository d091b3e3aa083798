package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolling restarts of Kafka's consumers that change {@code group.protocol}, on three brokers. */
@Tag("long")
class KafkaGroupMigrationTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(10);
    private static final String TOPIC = "migrated";
    private static final int PARTITIONS = 6;

    private static EmbeddedCluster cluster;
    private static Admin admin;

    // All consumers are polled by the test's thread, which therefore runs their listeners.
    private final List<Member> members = new ArrayList<>();
    private final Map<TopicPartition, Member> owners = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    private final class Member implements ConsumerRebalanceListener {
        final Consumer<String, String> consumer;

        Member(Consumer<String, String> consumer) {
            this.consumer = consumer;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            partitions.stream()
                    .filter(partition -> owners.put(partition, this) != null)
                    .forEach(partition -> violations.add(partition + " has two owners"));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            partitions.forEach(owners::remove);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            violations.add(partitions + " were lost");
            onPartitionsRevoked(partitions);
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = EmbeddedCluster.start(new EmbeddedSettings(
                3,
                directory,
                0,
                Map.of("group.consumer.heartbeat.interval.ms", "100", "group.initial.rebalance.delay.ms", "0")));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3)))
                .all()
                .get();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @AfterEach
    void closeMembers() {
        members.forEach(member -> member.consumer.close());
        assertThat(violations).isEmpty();
    }

    private static Map<String, Object> classic(Class<?> assignor) {
        return Map.of(
                "group.protocol",
                "classic",
                "heartbeat.interval.ms",
                "100",
                "partition.assignment.strategy",
                assignor.getName());
    }

    private static Map<String, Object> consumerProtocol() {
        return Map.of("group.protocol", "consumer");
    }

    private static Map<String, Object> named(String instanceId, Map<String, Object> protocol) {
        Map<String, Object> settings = new HashMap<>(protocol);
        settings.put("group.instance.id", instanceId);
        return settings;
    }

    private void join(String group, Map<String, Object> protocol) {
        Map<String, Object> settings = new HashMap<>(protocol);
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        settings.put("group.id", group);
        settings.put("fetch.max.wait.ms", "50");
        Member member = new Member(new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()));
        member.consumer.subscribe(List.of(TOPIC), member);
        members.add(member);
    }

    /** Restarts the oldest member. */
    private void restart(String group, Map<String, Object> protocol) {
        members.remove(0).consumer.close();
        join(group, protocol);
    }

    private static ConsumerGroupDescription describe(String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group))
                .all()
                .get()
                .values()
                .iterator()
                .next();
    }

    private void awaitShared(String group, GroupType type) {
        await().atMost(PATIENCE)
                .ignoreException(RebalanceInProgressException.class)
                .pollInterval(POLL)
                .pollInSameThread()
                .until(() -> {
                    members.forEach(member -> member.consumer.poll(POLL));
                    if (!members.stream()
                            .allMatch(member -> member.consumer.assignment().size() == PARTITIONS / members.size())) {
                        return false;
                    }
                    members.forEach(member -> member.consumer.commitSync());
                    ConsumerGroupDescription description = describe(group);
                    return description.type() == type && description.groupState() == GroupState.STABLE;
                });
        assertThat(owners).hasSize(PARTITIONS);
    }

    private Set<Set<TopicPartition>> assignments() {
        return members.stream()
                .map(member -> Set.copyOf(member.consumer.assignment()))
                .collect(Collectors.toSet());
    }

    @Test
    void shouldMigrateCooperativeMembersBothWaysWhileTheCoordinatorFails() throws Exception {
        String group = "cooperative";
        join(group, classic(CooperativeStickyAssignor.class));
        join(group, classic(CooperativeStickyAssignor.class));
        awaitShared(group, GroupType.CLASSIC);
        restart(group, consumerProtocol());
        awaitShared(group, GroupType.CONSUMER);

        int dead = describe(group).coordinator().id();
        join(group, consumerProtocol());
        members.forEach(member -> member.consumer.poll(POLL));
        cluster.kill(dead);
        try {
            awaitShared(group, GroupType.CONSUMER);
        } finally {
            cluster.restart(dead);
        }

        restart(group, consumerProtocol());
        awaitShared(group, GroupType.CONSUMER);
        for (int left = 2; left >= 0; left--) {
            restart(group, classic(CooperativeStickyAssignor.class));
            awaitShared(group, left > 0 ? GroupType.CONSUMER : GroupType.CLASSIC);
        }
    }

    @Test
    void shouldMigrateEagerMembersBothWays() {
        String group = "eager";
        join(group, classic(RangeAssignor.class));
        awaitShared(group, GroupType.CLASSIC);

        join(group, consumerProtocol());
        awaitShared(group, GroupType.CONSUMER);
        join(group, classic(RangeAssignor.class));
        awaitShared(group, GroupType.CONSUMER);

        members.remove(1).consumer.close();
        awaitShared(group, GroupType.CLASSIC);
    }

    @Test
    void shouldMigrateStaticMembersBothWaysWithoutMovingAPartition() {
        String group = "static";
        join(group, named("a", classic(RangeAssignor.class)));
        join(group, named("b", classic(RangeAssignor.class)));
        awaitShared(group, GroupType.CLASSIC);
        Set<Set<TopicPartition>> before = assignments();

        restart(group, named("a", consumerProtocol()));
        awaitShared(group, GroupType.CONSUMER);
        restart(group, named("b", consumerProtocol()));
        awaitShared(group, GroupType.CONSUMER);
        restart(group, named("a", classic(RangeAssignor.class)));
        awaitShared(group, GroupType.CONSUMER);
        restart(group, named("b", classic(RangeAssignor.class)));
        awaitShared(group, GroupType.CLASSIC);

        assertThat(assignments()).isEqualTo(before);
    }
}

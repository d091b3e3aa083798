package io.flotilla.broker.throttle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.broker.throttle.ReplicationThrottle.Grant;
import io.flotilla.broker.throttle.ReplicationThrottle.Side;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.BrokerStatus;
import io.flotilla.metadata.Endpoint;
import io.flotilla.metadata.FeatureLevels;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.SettingNames;
import io.flotilla.metadata.SettingScope;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReplicationThrottleTest {
    private static final int MIB = 1 << 20;
    private static final List<PeerId> REPLICAS = List.of(PeerId.of(1, "d"), PeerId.of(2, "d"));
    private static final Topic TOPIC = new Topic(
            new UUID(0, 1),
            "t",
            2,
            Map.of("leader.replication.throttled.replicas", "0:1", "follower.replication.throttled.replicas", "*"),
            List.of(PartitionAssignment.leaderless(0, REPLICAS), PartitionAssignment.leaderless(1, REPLICAS)));
    private static final GroupId LISTED = TOPIC.partitionId(0).groupId();
    private static final GroupId OTHER = TOPIC.partitionId(1).groupId();

    private MetadataImage image = brokers(2).with(List.of(TOPIC));
    private long nowNanos;
    private final ReplicationThrottle leader = new ReplicationThrottle(Side.LEADER, 1, () -> image, () -> nowNanos);
    private final ReplicationThrottle follower = new ReplicationThrottle(Side.FOLLOWER, 2, () -> image, () -> nowNanos);

    private static MetadataImage brokers(int count) {
        MetadataImage image = MetadataImage.empty("c");
        for (int id = 1; id <= count; id++) {
            Endpoint address = new Endpoint("127.0.0.1", id);
            image = image.with(new BrokerRegistration(
                    id, "d", address, address, "", 0, 0, FeatureLevels.SUPPORTED, BrokerStatus.IN_SERVICE));
        }
        return image;
    }

    private void set(SettingScope scope, String name, long rate) {
        image = image.with(image.settings().with(scope, Map.of(name, Long.toString(rate))));
    }

    @Test
    void shouldLimitOnlyListedReplicasOfABrokerWithARate() {
        assertThat(follower.limits(LISTED)).isFalse();

        set(SettingScope.broker(1), SettingNames.LEADER_THROTTLED_RATE, 1_000);

        assertThat(leader.reserve(LISTED, MIB).bytes()).isEqualTo(250);
        assertThat(leader.reserve(OTHER, MIB)).isEqualTo(new Grant(MIB, Duration.ZERO));
        assertThat(follower.reserve(LISTED, MIB)).isEqualTo(new Grant(MIB, Duration.ZERO));
        assertThat(follower.limits(LISTED)).isTrue();
        assertThat(follower.limits(OTHER)).isFalse();
    }

    @Test
    void shouldShareTheRateBetweenReplicas() {
        set(SettingScope.CLUSTER, SettingNames.FOLLOWER_THROTTLED_RATE, 1_000);
        long copied = 0;

        for (int read = 0; nowNanos < Duration.ofSeconds(100).toNanos(); read++) {
            Grant grant = follower.reserve(read % 2 == 0 ? LISTED : OTHER, MIB);
            nowNanos += grant.delay().toNanos();
            copied += grant.bytes();
        }

        assertThat(copied).isEqualTo(100_250);
    }

    @Test
    void shouldRefuseALongWaitAndApplyANewRateAtOnce() {
        set(SettingScope.broker(1), SettingNames.LEADER_THROTTLED_RATE, 0);
        for (long second = 0; second <= ReplicationThrottle.DELAY_MAX.toSeconds(); second++) {
            assertThat(leader.reserve(LISTED, MIB)).isEqualTo(new Grant(1, Duration.ofSeconds(second)));
        }

        for (int attempt = 0; attempt < 100; attempt++) {
            assertThatThrownBy(() -> leader.reserve(LISTED, MIB)).isInstanceOf(Refused.class);
        }
        nowNanos += Duration.ofSeconds(1).toNanos();
        assertThat(leader.reserve(LISTED, MIB).delay()).isEqualTo(ReplicationThrottle.DELAY_MAX);

        set(SettingScope.broker(1), SettingNames.LEADER_THROTTLED_RATE, 100L * MIB);
        assertThat(leader.reserve(LISTED, MIB)).isEqualTo(new Grant(MIB, Duration.ZERO));
    }
}

package io.flotilla.manager.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.manager.FakeMetadata;
import io.flotilla.metadata.Job;
import io.flotilla.metadata.MetadataCommand.AssignTargets;
import io.flotilla.metadata.MetadataCommand.FenceBroker;
import io.flotilla.metadata.MetadataCommand.StartOperation;
import io.flotilla.metadata.TargetReplicas;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OperationForecastTest {
    private static final ControllerSettings ONE_MOVE =
            new ControllerSettings(Duration.ofSeconds(1), Duration.ofSeconds(9), Duration.ZERO, 1, Duration.ZERO);

    private final FakeMetadata metadata = FakeMetadata.withThreeBrokers();

    private OperationForecast forecast(Job job) {
        return OperationForecast.of(metadata.image(), new StartOperation(new UUID(4, 2), job, 2_000), ONE_MOVE);
    }

    @Test
    void shouldForecastAllMovesOfARebalance() {
        metadata.create("orders", 12, 1);
        metadata.register(4, "d4");

        OperationForecast forecast = forecast(new Job.Rebalance());

        assertThat(forecast.moves()).hasSize(3).allMatch(move -> move.peers().equals(List.of(PeerId.of(4, "d4"))));
        assertThat(forecast.truncated()).isFalse();
    }

    @Test
    void shouldNamePartitionsThatCannotLeaveADeadBroker() {
        Topic single = metadata.create("a-single", 3, 1);
        Topic triple = metadata.create("triple", 1, 3);
        metadata.register(4, "d4");
        metadata.change(new FenceBroker(3, "d3", 1_000));

        OperationForecast forecast = forecast(new Job.Decommission(3));

        assertThat(forecast.moves()).extracting(TargetReplicas::partition).containsExactly(triple.partitionId(0));
        assertThat(forecast.blocked()).extracting(PartitionId::topicId).containsExactly(single.id());
    }

    @Test
    void shouldNotLetAMoveWithoutAMajorityBlockOthers() {
        Topic single = metadata.create("single", 1, 1);
        Topic triple = metadata.create("triple", 1, 3);
        PeerId dead = single.partitions().get(0).preferredLeader();
        metadata.register(4, "d4");
        metadata.change(
                new AssignTargets(List.of(new TargetReplicas(single.partitionId(0), List.of(PeerId.of(4, "d4"))))),
                new FenceBroker(dead.nodeId(), dead.directoryId(), 1_000));

        assertThat(forecast(new Job.Decommission(dead.nodeId())).blocked())
                .containsExactly(single.partitionId(0))
                .doesNotContain(triple.partitionId(0));
    }

    @Test
    void shouldStopAtItsBound() {
        metadata.create("orders", 10 * OperationForecast.STEPS_MAX, 3);
        metadata.register(4, "d4");

        OperationForecast forecast = forecast(new Job.Decommission(3));

        assertThat(forecast.truncated()).isTrue();
        assertThat(forecast.moves()).hasSize(OperationForecast.STEPS_MAX);
    }
}

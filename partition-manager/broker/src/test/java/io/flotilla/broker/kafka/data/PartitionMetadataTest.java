package io.flotilla.broker.kafka.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.health.ReplicaReports;
import io.flotilla.broker.kafka.ListenerName;
import io.flotilla.metadata.Endpoint;
import io.flotilla.metadata.FeatureLevels;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.CreateTopic;
import io.flotilla.metadata.MetadataCommand.FenceBroker;
import io.flotilla.metadata.MetadataCommand.RegisterBroker;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.core.Transition;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A partition that has not had a leader yet. */
class PartitionMetadataTest {
    private static final Endpoint ANY = new Endpoint("host", 1);

    private MetadataImage image = MetadataImage.empty("c");

    PartitionMetadataTest() {
        for (int id = 1; id <= 3; id++) {
            apply(new RegisterBroker(id, "d" + id, ANY, ANY, "", 0, 0, FeatureLevels.SUPPORTED, Optional.of(ANY)));
        }
        apply(new CreateTopic(UUID.randomUUID(), "orders", 1, 3, Map.of()));
    }

    private void apply(MetadataCommand command) {
        image = Transition.apply(image, command).image();
    }

    private PartitionMetadata described() {
        ReplicaReportCache silent = new ReplicaReportCache(
                (known, topics, timeout) -> CompletableFuture.completedFuture(ReplicaReports.NONE), () -> 0);
        return PartitionMetadata.lookUp(image, List.of("orders"), silent, ListenerName.DEFAULT)
                .join()
                .of("orders", 0);
    }

    @Test
    void shouldNameThePreferredReplicaDuringTheFirstElection() {
        PartitionMetadata partition = described();

        assertThat(partition.error()).isEqualTo(Errors.NONE);
        assertThat(partition.leader()).isEqualTo(partition.replicas().get(0));
        assertThat(partition.inSync()).isEqualTo(partition.replicas());
    }

    @Test
    void shouldNameNoLeaderIfNoMajorityCanElectOne() {
        apply(new FenceBroker(1, "d1", 1_000));
        apply(new FenceBroker(2, "d2", 1_000));

        assertThat(described().error()).isEqualTo(Errors.LEADER_NOT_AVAILABLE);
        assertThat(described().leader()).isEqualTo(-1);
    }
}

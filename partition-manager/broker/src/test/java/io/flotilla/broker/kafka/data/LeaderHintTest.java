package io.flotilla.broker.kafka.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.kafka.ListenerName;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.metadata.Endpoint;
import io.flotilla.metadata.FeatureLevels;
import io.flotilla.metadata.LeaderReport;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.CreateTopic;
import io.flotilla.metadata.MetadataCommand.RegisterBroker;
import io.flotilla.metadata.MetadataCommand.ReportLeaders;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.core.Transition;
import io.flotilla.protocol.error.NotLeader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A client accepts a hint only if its epoch is newer than its own, so a wrong hint would misdirect it for a long time. */
class LeaderHintTest {
    private static final PartitionName ORDERS = new PartitionName("orders", 0);
    private static final Endpoint GRPC = new Endpoint("grpc", 1);

    private MetadataImage image = MetadataImage.empty("c");

    LeaderHintTest() {
        register(1, Optional.of(new Endpoint("one", 9092)));
        register(2, Optional.of(new Endpoint("two", 9092)));
        register(3, Optional.empty());
        apply(new CreateTopic(UUID.randomUUID(), "orders", 1, 3, Map.of()));
    }

    private void apply(MetadataCommand command) {
        image = Transition.apply(image, command).image();
    }

    private void register(int id, Optional<Endpoint> kafka) {
        apply(new RegisterBroker(id, "d" + id, GRPC, GRPC, "", 0, 0, FeatureLevels.SUPPORTED, kafka));
    }

    private void led(int by, int epoch) {
        apply(new ReportLeaders(List.of(new LeaderReport(ORDERS.idIn(image), epoch, by, List.of()))));
    }

    private Optional<LeaderHint> hint(int epoch, @Nullable Integer leader) {
        return LeaderHint.of(
                image, ORDERS, new NotLeader("not here", epoch, Optional.ofNullable(leader)), ListenerName.DEFAULT);
    }

    @Test
    void shouldNameTheLeaderWithTheEpochInWhichItWasReported() {
        led(1, 7);

        assertThat(hint(9, 1)).hasValue(new LeaderHint(new KafkaNodes.Node(1, "one", 9092, null), 7));
    }

    @Test
    void shouldNameALeaderThatTheMetadataDoesNotKnowYetWithTheEpochOfWhoeverSaidSo() {
        led(1, 7);

        assertThat(hint(8, 2)).hasValue(new LeaderHint(new KafkaNodes.Node(2, "two", 9092, null), 8));
    }

    @Test
    void shouldNotNameALeaderWhoseBrokerIsFenced() {
        led(1, 7);

        apply(new MetadataCommand.FenceBroker(1, "d1", 1_000));

        assertThat(hint(7, 1)).isEmpty();
    }

    @Test
    void shouldNameNobodyWhoIsNotKnownOrCannotBeReached() {
        assertThat(hint(8, null)).isEmpty();
        assertThat(hint(8, 3)).as("it has no port for Kafka's clients").isEmpty();
    }
}

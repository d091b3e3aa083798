package io.flotilla.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.time.Backoff;
import io.flotilla.raftlog.partition.LogSample;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaDeletionsTest {
    private static final long INTERVAL_MILLIS = 5_000;
    private static final ReplicaReconcilerSettings SETTINGS = new ReplicaReconcilerSettings(
            16, Duration.ofMillis(INTERVAL_MILLIS), new Backoff(Duration.ofMillis(100), Duration.ofMillis(400)));

    private final FakeMetadata metadata = FakeMetadata.withThreeBrokers();
    private final FakeReplicas replicas = new FakeReplicas();
    private final AtomicInteger deleted = new AtomicInteger();
    private final ReplicaDeletions deletions = started(Optional.empty());

    private ReplicaDeletions started(Optional<LogSample> remote) {
        return new ReplicaDeletions(
                replicas,
                (broker, group, offset) -> remote.filter(sample -> offset == 99),
                new PeerId("1-d1"),
                SETTINGS,
                deleted::incrementAndGet);
    }

    private static OptionalInt known(int value) {
        return value < 0 ? OptionalInt.empty() : OptionalInt.of(value);
    }

    private long stepAt(long nowMillis) {
        return deletions.step(metadata::image, nowMillis);
    }

    private Topic given(String name, int partitions) {
        Topic topic = metadata.create(name, partitions, 3);
        for (int partition = 0; partition < partitions; partition++) {
            replicas.peers.put(topic.partitionId(partition), List.<Peer>of());
        }
        return topic;
    }

    @Test
    void shouldDeleteOneReplicaAtATime() {
        Topic kept = given("kept", 1);
        given("gone", 2);
        metadata.delete("gone");

        assertThat(stepAt(0)).isZero();
        assertThat(replicas.present()).hasSize(2);
        assertThat(stepAt(0)).isEqualTo(INTERVAL_MILLIS);

        assertThat(replicas.present()).containsExactly(kept.partitionId(0));
        assertThat(deleted).hasValue(2);
    }

    @Test
    void shouldNotLetOneBrokenReplicaHoldUpTheOthers() {
        Topic gone = given("gone", 2);
        replicas.broken.add(gone.partitionId(0));
        metadata.delete("gone");

        assertThat(stepAt(0)).isZero();
        assertThat(stepAt(0)).isEqualTo(100);
        assertThat(replicas.present()).containsExactly(gone.partitionId(0));

        replicas.broken.clear();
        assertThat(stepAt(100)).isEqualTo(INTERVAL_MILLIS);
        assertThat(replicas.present()).isEmpty();
    }

    /** By an image from before it was made, a replica is of no topic. */
    @Test
    void shouldKeepWhatIsMadeWhileItLooks() {
        deletions.step(
                () -> {
                    MetadataImage before = metadata.image();
                    given("new", 1);
                    return before;
                },
                0);

        assertThat(replicas.calls).isEmpty();
        assertThat(replicas.present()).hasSize(1);
    }

    @Test
    void shouldQuarantineReplicasThatAreNewerThanTheMetadata() {
        replicas.peers.put(given("grown", 1).partitionId(1), List.of());
        replicas.peers.put(new PartitionId(new UUID(7, 7), 0), List.of());
        ReplicaDeletions restarted = started(Optional.empty());

        restarted.step(metadata::image, 0);
        restarted.step(metadata::image, 0);

        assertThat(replicas.present()).hasSize(1);
        assertThat(replicas.calls).hasSize(2).noneMatch(call -> call.startsWith("delete"));
    }

    @Test
    void shouldDeleteAReplicaWhoseTopicWasPurgedWhileTheBrokerWasDown() {
        given("gone", 1);
        metadata.delete("gone");

        started(Optional.empty()).step(metadata::image, 0);

        assertThat(replicas.calls).singleElement().asString().startsWith("delete");
    }

    /** The local replica has 100 records, the last in epoch 3 and with checksum 77. A negative value is unknown. */
    @ParameterizedTest
    @CsvSource({
        "100, 3, 77, true",
        "99, 3, -1, false",
        "200, 4, -1, false",
        "200, 3, 78, false",
        "200, 3, -1, true",
        "200, -1, -1, true"
    })
    void shouldDeleteAReplicaThatIsAssignedElsewhereOnlyIfAVoterHasItsRecords(
            long highWatermark, int epoch, int crc, boolean isDeleted) {
        PartitionId elsewhere = metadata.create("moved", 3, 1).partitionId(1);
        replicas.peers.put(elsewhere, List.of());

        started(Optional.empty()).step(metadata::image, 0);
        assertThat(replicas.calls).isEmpty();
        started(Optional.of(new LogSample(highWatermark, known(epoch), known(crc))))
                .step(metadata::image, 0);

        assertThat(replicas.calls).map(call -> call.startsWith("delete")).containsExactly(isDeleted);
    }
}

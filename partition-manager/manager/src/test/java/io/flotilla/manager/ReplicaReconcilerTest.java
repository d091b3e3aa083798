package io.flotilla.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.time.Backoff;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ReplicaReconcilerTest {
    private static final ReplicaReconcilerSettings WOKEN_ONLY = new ReplicaReconcilerSettings(
            1, Duration.ofHours(1), new Backoff(Duration.ofMillis(1), Duration.ofMillis(10)));

    private final FakeMetadata metadata = FakeMetadata.withThreeBrokers();
    private final FakeReplicas replicas = new FakeReplicas();

    private ReplicaReconciler start(long registrationVersion) {
        return ReplicaReconciler.start(
                metadata,
                replicas,
                (broker, group, offset) -> Optional.empty(),
                new PeerId("1-d1"),
                FakeMetadata.CLUSTER,
                registrationVersion,
                WOKEN_ONLY);
    }

    @Test
    void shouldFollowTheMetadataAsItChanges() {
        try (ReplicaReconciler replicaReconciler = start(3)) {
            Topic topic = metadata.create("t", 4, 3);
            await().untilAsserted(() -> assertThat(replicas.present()).hasSize(4));

            metadata.delete("t");
            await().untilAsserted(() -> assertThat(replicas.present()).isEmpty());
            assertThat(metadata.image().topic(topic.id())).isEmpty();
        }
    }

    @Test
    void shouldMakeNewReplicasWhileOthersAreDeleted() {
        CountDownLatch stopped = new CountDownLatch(1);
        replicas.whileDeleting = () -> awaitUninterruptibly(stopped);
        try (ReplicaReconciler replicaReconciler = start(3)) {
            Topic old = metadata.create("old", 2, 3);
            await().untilAsserted(() -> assertThat(replicas.present()).hasSize(2));
            metadata.delete("old");
            await().until(() -> replicas.calls.stream().anyMatch(call -> call.startsWith("delete")));

            Topic fresh = metadata.create("new", 1, 3);

            try {
                await().untilAsserted(() -> assertThat(replicas.present())
                        .containsExactlyInAnyOrder(old.partitionId(0), old.partitionId(1), fresh.partitionId(0)));
            } finally {
                stopped.countDown();
            }
            await().untilAsserted(() -> assertThat(replicas.present()).containsExactly(fresh.partitionId(0)));
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            throw new AssertionError(interrupted);
        }
    }

    @Test
    void shouldKeepReplicasThatAnOutdatedImageDoesNotKnow() {
        PartitionId unknownYet = new PartitionId(new UUID(7, 7), 0);
        replicas.peers.put(unknownYet, List.of());

        try (ReplicaReconciler replicaReconciler = start(4)) {
            metadata.lag();
            metadata.create("t", 1, 3); // version 4 is known to the voters, and not shown here yet
        }

        assertThat(replicas.present()).containsExactly(unknownYet);

        try (ReplicaReconciler replicaReconciler = start(4)) {
            metadata.catchUp();
            await().untilAsserted(() -> assertThat(replicas.present())
                    .containsExactly(metadata.image().topic("t").orElseThrow().partitionId(0)));
        }
    }

    @Test
    void shouldDecideByAnImageOfItsOwnClusterOnly() {
        MetadataImage image = metadata.image();

        assertThat(ReplicaReconciler.mayDecide(image, FakeMetadata.CLUSTER, image.version()))
                .isTrue();
        assertThat(ReplicaReconciler.mayDecide(image, FakeMetadata.CLUSTER, image.version() + 1))
                .isFalse();
        assertThat(ReplicaReconciler.mayDecide(image, "another", image.version()))
                .isFalse();
        assertThat(ReplicaReconciler.mayDecide(MetadataImage.empty("c"), "c", 0))
                .isFalse();
    }

    @Test
    void shouldTryAgainUntilItWorks() {
        try (ReplicaReconciler replicaReconciler = start(3)) {
            PartitionId id = new PartitionId(UUID.nameUUIDFromBytes(new byte[] {'t'}), 0);
            replicas.broken.add(id);
            metadata.create("t", 1, 3);
            await().untilAsserted(() -> assertThat(replicas.calls).hasSizeGreaterThan(2));

            replicas.broken.clear();

            await().untilAsserted(() -> assertThat(replicas.present()).containsExactly(id));
        }
    }
}

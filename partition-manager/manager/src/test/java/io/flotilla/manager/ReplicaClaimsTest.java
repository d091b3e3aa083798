package io.flotilla.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.LeaderReport;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.store.CommandFormat;
import io.flotilla.metadata.store.ImageFormat;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.MemberOrigin;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReplicaClaimsTest {
    private static final PeerId SELF = new PeerId("1-d1");

    private final FakeMetadata metadata = FakeMetadata.atNewestLevel();
    private final PartitionId partition = metadata.create("t", 1, 3).partitionId(0);
    private final FakeReplicas replicas = new FakeReplicas();

    @Test
    void shouldCreateANewReplicaOnlyAfterItsClaimIsCommitted() {
        ReplicaCreations process = processWith(replicas);
        metadata.answerNext(CompletableFuture.failedFuture(new IOException("no leader")));
        metadata.lag();
        step(process);
        assertThat(replicas.present()).isEmpty();
        assertThat(metadata.submitted()).hasSize(2);

        metadata.catchUp();
        step(process);

        assertThat(replicas.origins).containsEntry(partition, MemberOrigin.NEW);
    }

    @Test
    void shouldNotTakeAReplicaForNewThatAnEarlierProcessHasClaimed() {
        step(processWith(new FakeReplicas()));
        step(processWith(replicas));
        assertThat(replicas.origins).containsEntry(partition, MemberOrigin.UNKNOWN);

        metadata.change(new MetadataCommand.ReportLeaders(List.of(new LeaderReport(partition, 1, 2, List.of()))));
        FakeReplicas restored = new FakeReplicas();
        step(processWith(restored));

        assertThat(restored.origins).containsEntry(partition, MemberOrigin.RECREATED);
    }

    @Test
    void shouldStoreClaimsInCommandsAndImages() throws IOException {
        step(processWith(replicas));

        MetadataCommand claim = metadata.submitted().get(0);
        assertThat(CommandFormat.decode(CommandFormat.encode(claim))).isEqualTo(claim);
        assertThat(ImageFormat.decode(ImageFormat.encode(metadata.image()))
                        .partition(partition)
                        .orElseThrow()
                        .unclaimed())
                .containsExactlyInAnyOrder(new PeerId("2-d2"), new PeerId("3-d3"));
    }

    @Test
    void shouldClaimTenTimesTheReplicasOfOneCommand() {
        for (int topic = 0; topic < 10; topic++) {
            metadata.create("large-" + topic, ReplicaClaims.PARTITIONS_PER_COMMAND_MAX, 3);
        }
        ReplicaClaims claims = new ReplicaClaims(metadata, SELF);

        for (int step = 0; step < 11; step++) {
            assertThat(claims.step(metadata.image(), Set.of(), () -> {})).isFalse();
        }

        assertThat(claims.step(metadata.image(), Set.of(), () -> {})).isTrue();
        assertThat(CommandFormat.encode(metadata.submitted().get(0)).remaining())
                .isLessThan(512 << 10);
    }

    private ReplicaCreations processWith(FakeReplicas disk) {
        return new ReplicaCreations(metadata, disk, SELF, ReplicaReconcilerSettings.DEFAULT, Runnable::run);
    }

    private static void step(ReplicaCreations process) {
        for (int step = 0; step < 3; step++) {
            process.step(0, () -> {});
        }
    }
}

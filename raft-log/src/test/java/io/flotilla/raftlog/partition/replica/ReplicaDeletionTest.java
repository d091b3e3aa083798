package io.flotilla.raftlog.partition.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.StorageSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operations on a broker's replicas while one is being deleted, which takes as long as its member needs to stop. */
class ReplicaDeletionTest {
    private static final PartitionId GOING = new PartitionId(new UUID(7, 8), 0);
    private static final PartitionId NEW = new PartitionId(new UUID(7, 9), 0);
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private PartitionHost host;
    private FakeRaftHost raft;

    @BeforeEach
    void openBroker(@TempDir Path directory) throws IOException {
        host = PartitionHost.open(directory, StorageSettings.DEFAULT);
        raft = new FakeRaftHost(host::stateOf);
        raft.start();
        host.attach(raft);
        host.create(GOING, PartitionSettings.DEFAULT, List.of());
    }

    @AfterEach
    void closeBroker() throws IOException {
        raft.close();
        host.close();
    }

    private interface Task {
        void run() throws IOException;
    }

    private static CompletableFuture<Void> async(Task task) {
        return CompletableFuture.runAsync(() -> {
            try {
                task.run();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        });
    }

    /** On another thread, since the lock of the replicas lets in whoever holds it. */
    private void whileDeleting(Task task) {
        raft.whileRemoving(() -> assertThat(async(task)).succeedsWithin(PATIENCE));
    }

    @Test
    void shouldMakeOthersMeanwhile() throws IOException {
        whileDeleting(() -> host.create(NEW, PartitionSettings.DEFAULT, List.of()));

        host.delete(GOING);

        assertThat(host.incarnations()).containsOnlyKeys(NEW);
        assertThat(raft.hasLogOf(GOING.groupId())).isFalse();
    }

    @Test
    void shouldLetNobodyCloseOrOpenTheReplica() throws IOException {
        whileDeleting(() -> {
            host.pause(GOING, new IOException("the disk is full"));
            host.reopen(GOING);
            host.quarantine(GOING);
            host.delete(GOING);
            assertThat(host.find(GOING)).isPresent();
        });

        host.delete(GOING);

        assertThat(raft.suspended()).isEmpty();
        assertThat(host.find(GOING)).isEmpty();
    }

    @Test
    void shouldDeleteAReplicaThatIsBeingMade() throws IOException {
        host.delete(GOING);
        AtomicReference<CompletableFuture<Void>> deleted = new AtomicReference<>();
        raft.whileOpening(() -> deleted.set(async(() -> host.delete(GOING)))); // it waits until the replica is there

        host.create(GOING, PartitionSettings.DEFAULT, List.of());

        assertThat(deleted.get()).succeedsWithin(PATIENCE);
        assertThat(host.find(GOING)).isEmpty();
        assertThat(raft.hasLogOf(GOING.groupId())).isFalse();
    }

    @Test
    void shouldTryAgainWhenTheMemberDidNotStop() throws IOException {
        raft.whileRemoving(() -> {
            throw new IllegalStateException("it did not stop in time");
        });
        assertThatThrownBy(() -> host.delete(GOING)).hasMessage("it did not stop in time");
        assertThat(host.incarnations()).containsOnlyKeys(GOING);

        raft.whileRemoving(() -> {});
        host.delete(GOING);

        assertThat(host.incarnations()).isEmpty();
        host.create(GOING, PartitionSettings.DEFAULT, List.of());
        assertThat(host.find(GOING)).isPresent();
    }
}

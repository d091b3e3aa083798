package io.flotilla.raftlog.partition.replica;

import static io.flotilla.raftlog.partition.replica.StorageCluster.ID;
import static io.flotilla.raftlog.partition.replica.StorageCluster.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.raft.LogSharing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three replicas whose only Raft log is the write-ahead log. Batches of 4 KB and more are sideloaded. */
class WalClusterTest {
    private static final int RECORDS = 20;
    private static final List<Integer> NODES = List.of(1, 2, 3);

    private final StorageCluster cluster;

    WalClusterTest(@TempDir Path directory) throws IOException {
        cluster = new StorageCluster(
                directory, Duration.ofSeconds(2), LogSharing.ofAll(1).exclusively(4_000));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private void appendLarge(int sequence) {
        cluster.append(ValidBatches.numbered(78, (short) 0, sequence, 1_000, ("large " + sequence).repeat(1_000)));
    }

    private void assertEqualSegments(long highWatermark) throws IOException {
        cluster.awaitEqual(highWatermark);
        assertThat(cluster.segmentsOf(1))
                .usingRecursiveComparison()
                .isEqualTo(cluster.segmentsOf(2))
                .isEqualTo(cluster.segmentsOf(3));
    }

    private List<Path> walFiles(int node) throws IOException {
        try (Stream<Path> files = Files.list(cluster.data(node).resolve("raft/wal"))) {
            return files.toList();
        }
    }

    private static String textOf(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    @Test
    void shouldWriteALargeBatchOnlyToItsSegmentAndStoreItsDuplicateOnce() throws IOException {
        appendLarge(0);
        appendLarge(1);
        appendLarge(1);
        appendLarge(2);

        assertEqualSegments(3);
        assertThat(cluster.raftDirectory(1)).doesNotExist();
        for (Path file : walFiles(cluster.leader())) {
            assertThat(textOf(file)).doesNotContain("large 0", "large 2");
        }
    }

    @Test
    void shouldSendSideloadedEntriesFromTheSegmentsAfterARestart() throws IOException {
        cluster.beforeAsk((node, read) -> {
            throw new IOException("the log must suffice");
        });
        int away = cluster.follower();
        appendLarge(0);
        cluster.awaitEqual(1);
        cluster.stop(away);
        for (int sequence = 1; sequence < 10; sequence++) {
            appendLarge(sequence);
        }

        for (int node : NODES) {
            if (node != away) {
                cluster.stop(node);
                cluster.start(node);
            }
        }
        cluster.start(away);

        assertEqualSegments(10);
    }

    @Test
    void shouldCatchUpFromAnIdleLeaderWhoseLogIsEmpty() throws IOException {
        int away = cluster.follower();
        cluster.stop(away);
        cluster.append(0, RECORDS);
        int leader = cluster.leader();
        StorageCluster.Broker broker = cluster.broker(leader);
        Partition other = broker.storage()
                .create(
                        new PartitionId(ID.topicId(), 1),
                        new PartitionSettings(1 << 20, 32 << 10),
                        List.of(broker.raft().peer()));
        waiting().until(() -> other.leadership().ready());
        while (broker.raft().logStart(ID.groupId()) <= broker.partition().appliedIndex()) {
            other.append(ValidBatches.of(1_000, "x".repeat(3_000))).join();
        }

        cluster.start(away);

        assertEqualSegments(RECORDS);
    }

    @Test
    void shouldFetchDamagedCommittedEntriesOfTwoReplicasFromTheThird() throws IOException {
        byte[] emptyCheckpoint = Files.readAllBytes(cluster.replica(1).resolve("checkpoint"));
        cluster.append(0, RECORDS);
        cluster.awaitEqual(RECORDS);
        for (int node : List.of(1, 2)) {
            cluster.stop(node);
            Files.write(cluster.replica(node).resolve("checkpoint"), emptyCheckpoint);
            for (Path file : walFiles(node)) {
                String damaged = textOf(file).replace("value " + node + " ", "VALUE " + node + " ");
                Files.writeString(file, damaged, StandardCharsets.ISO_8859_1);
            }
        }

        for (int node : List.of(1, 2)) {
            cluster.start(node);
            waiting().until(() -> {
                cluster.broker(node).storage().repair(ID);
                return cluster.broker(node).partition().failure().isEmpty();
            });
            assertThat(cluster.data(node).resolve("quarantine/partitions")).isNotEmptyDirectory();
        }
        cluster.append(RECORDS, 1);

        assertEqualSegments(RECORDS + 1);
    }

    @Test
    void shouldRejoinAfterLosingTheWholeWriteAheadLog() throws IOException {
        cluster.append(0, RECORDS);
        int victim = cluster.follower();
        cluster.stop(victim);
        DurableFiles.deleteDirectory(cluster.data(victim).resolve("raft/wal"));
        appendLarge(0);

        cluster.start(victim);
        assertThat(cluster.broker(victim).partition().failure()).isPresent();
        cluster.awaitRepaired(victim);

        assertEqualSegments(RECORDS + 1);
    }

    @Test
    void shouldRecoverAPartitionWithTheUncommittedSideloadedEntryOfItsSurvivor() throws IOException {
        appendLarge(0);
        int survivor = cluster.leader();
        for (int node : NODES) {
            if (node != survivor) {
                cluster.stop(node);
            }
        }
        var unused = cluster.broker(survivor).partition().append(ValidBatches.of(1_000, "alone".repeat(1_000)));
        Path segment = cluster.replica(survivor).resolve("00000000000000000000.log");
        waiting().until(() -> textOf(segment).contains("alone"));
        assertThat(cluster.broker(survivor).partition().read(1, 1 << 20).nextOffset())
                .as("nothing above the high watermark is served")
                .isEqualTo(1);
        waiting().until(() -> !cluster.broker(survivor).partition().leadership().isLeader());

        cluster.broker(survivor).storage().recover(ID, 1, 1_000);

        assertThat(cluster.broker(cluster.leader()).partition().highWatermark()).isEqualTo(2);
    }

    @Test
    void shouldRecoverAPartitionFromTheSegmentsOfAReplicaWithoutALog() throws IOException {
        cluster.append(0, RECORDS);
        cluster.awaitEqual(RECORDS);
        for (int node : NODES) {
            cluster.stop(node);
        }
        DurableFiles.deleteDirectory(cluster.data(1).resolve("raft/wal"));
        cluster.start(1);

        cluster.broker(1).storage().recover(ID, 1, 1_000);
        cluster.append(RECORDS, 1);

        assertThat(cluster.broker(1).partition().highWatermark()).isEqualTo(RECORDS + 1);
    }
}

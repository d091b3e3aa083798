package io.flotilla.raftlog.partition.replica;

import static io.flotilla.raftlog.partition.replica.StorageCluster.ID;
import static io.flotilla.raftlog.partition.replica.StorageCluster.PATIENCE;
import static io.flotilla.raftlog.partition.replica.StorageCluster.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.TestBatches;
import io.flotilla.raftlog.partition.ValidBatch;
import io.flotilla.raftlog.partition.rules.CleanupSettings;
import io.flotilla.raftlog.raft.LogSharing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Three replicas whose only Raft log is the write-ahead log. Batches of 4 KB and more are sideloaded. */
class WalClusterTest {
    private static final int RECORDS = 20;
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final Duration ELECTION_TIMEOUT_MAX = Duration.ofSeconds(2);

    private StorageCluster cluster;

    WalClusterTest(@TempDir Path directory) throws IOException {
        cluster = new StorageCluster(
                directory, ELECTION_TIMEOUT_MAX, LogSharing.ofAll(1).sideloadingFrom(4_000));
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
                .containsExactlyEntriesOf(cluster.segmentsOf(2))
                .containsExactlyEntriesOf(cluster.segmentsOf(3));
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
    void shouldStopOnlyTheReplicaThatCannotOpenItsSegmentAndReopenItLater() throws IOException {
        appendLarge(0);
        cluster.awaitEqual(1);
        int follower = cluster.follower();
        Partition failing = cluster.broker(follower).partition();
        Path segment = cluster.replica(follower).resolve("00000000000000000000.log");
        Path aside = Files.move(segment, cluster.data(follower).resolve("aside"));

        appendLarge(1);

        waiting().until(() -> failing.failure().isPresent());
        assertThat(failing.failure().orElseThrow()).hasStackTraceContaining(segment.toString());
        cluster.stop(follower);
        Files.move(aside, segment);
        cluster.start(follower);
        assertEqualSegments(2);
    }

    @Test
    void shouldNeitherAcknowledgeNorKeepALargeBatchThatWasCorruptedInMemory() throws IOException {
        appendLarge(0);
        cluster.awaitEqual(1);
        Partition leader = cluster.broker(cluster.leader()).partition();
        ByteBuffer bytes = TestBatches.numbered(78, (short) 0, 1, 1_000, "large 1".repeat(1_000));
        ValidBatch batch = ValidBatch.check(bytes, 1 << 20, false);
        bytes.put(3_000, "corrupt".getBytes(StandardCharsets.US_ASCII));

        assertThat(leader.append(batch)).failsWithin(PATIENCE).withThrowableOfType(ExecutionException.class);

        waiting().until(() -> leader.failure().isPresent());
        assertThat(leader.failure().orElseThrow()).hasStackTraceContaining("does not match its CRC-32C");
        for (int node : NODES) {
            cluster.stop(node);
            cluster.start(node);
        }
        appendLarge(1);
        assertEqualSegments(2);
        assertThat(textOf(cluster.replica(1).resolve("00000000000000000000.log")))
                .doesNotContain("corrupt");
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
    void shouldCountSideloadedBytesAgainstWhatIsKeptForAnAbsentPeer(@TempDir Path other) throws IOException {
        cluster.close();
        cluster = new StorageCluster(
                other, ELECTION_TIMEOUT_MAX, LogSharing.ofAll(1).sideloadingFrom(100));
        appendLarge(0);
        cluster.awaitEqual(1);
        int away = cluster.follower();
        long applied = cluster.broker(away).partition().appliedIndex();
        cluster.stop(away);

        for (int sequence = 1; sequence < 40; sequence++) {
            appendLarge(sequence);
        }

        waiting().until(() -> cluster.broker(cluster.leader()).raft().logStart(ID.groupId()) > applied + 1);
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
    void shouldNotCountAFollowerAsCaughtUpWhileItFetchesFiles() throws IOException {
        appendLarge(0);
        cluster.awaitEqual(1);
        int away = cluster.follower();
        Partition leader = cluster.broker(cluster.leader()).partition();
        long applied = cluster.broker(away).partition().appliedIndex();
        cluster.stop(away);
        for (int sequence = 1; sequence < 50; sequence++) { // fewer entries than a caught-up follower may lack
            appendLarge(sequence);
        }
        waiting().until(() -> cluster.broker(cluster.leader()).raft().logStart(ID.groupId()) > applied + 1);
        List<Integer> caughtUp = new CopyOnWriteArrayList<>();
        cluster.beforeRead(
                (node, read) -> caughtUp.add(leader.caughtUpFollowers().size()));

        cluster.start(away);

        assertEqualSegments(50);
        assertThat(caughtUp).isNotEmpty().doesNotContain(2);
        waiting()
                .until(() -> cluster.broker(cluster.leader())
                                .partition()
                                .caughtUpFollowers()
                                .size()
                        == 2);
    }

    @Test
    void shouldFetchOnlyTheMissingSuffixAndKeepItsOwnFilesAndIndex() throws IOException {
        cluster.append(0, 2 * RECORDS); // more than a segment
        cluster.awaitEqual(2 * RECORDS);
        int away = cluster.follower();
        long applied = cluster.broker(away).partition().appliedIndex();
        cluster.stop(away);
        Map<String, Object> before = fileKeys(away);
        cluster.append(2 * RECORDS, 5 * RECORDS);
        waiting().until(() -> cluster.broker(cluster.leader()).raft().logStart(ID.groupId()) > applied + 1);
        AtomicInteger reads = new AtomicInteger();
        cluster.beforeRead((node, read) -> {
            if (reads.incrementAndGet() == 3) {
                throw new IOException("the fetch must resume within the suffix");
            }
        });
        Logger recovery = (Logger) LoggerFactory.getLogger("io.flotilla.raftlog.segment.SegmentRecovery");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        recovery.setLevel(Level.INFO);
        recovery.addAppender(lines);

        try {
            cluster.start(away);
            assertEqualSegments(7 * RECORDS);
        } finally {
            recovery.detachAppender(lines);
            recovery.setLevel(null);
        }

        assertThat(lines.list).noneMatch(line -> line.getMessage().startsWith("rebuilt index"));
        assertThat(reads).hasValueGreaterThan(3);
        assertThat(fileKeys(away)).containsAllEntriesOf(before);
    }

    /** Returns the inodes of a replica's segments by name. */
    private Map<String, Object> fileKeys(int node) throws IOException {
        Map<String, Object> keys = new TreeMap<>();
        for (String name : cluster.segmentsOf(node).keySet()) {
            keys.put(name, Files.getAttribute(cluster.replica(node).resolve(name), "fileKey"));
        }
        return keys;
    }

    @Test
    void shouldCatchUpWithAPartitionThatIsCompactedMoreOftenThanItCanBeCopied() throws Exception {
        int away = cluster.follower();
        cluster.stop(away);
        AtomicInteger sequence = new AtomicInteger();
        List<AutoCloseable> cleanups = new ArrayList<>();
        CleanupSettings atOnce = new CleanupSettings(1, true, 0, 0, Long.MAX_VALUE, Long.MAX_VALUE);
        for (int node : NODES) {
            if (node != away) {
                cluster.broker(node).storage().setFeatureLevel(5);
                cleanups.add(
                        cluster.broker(node).storage().startCleanup(id -> Optional.of(atOnce), Duration.ofMillis(5)));
            }
        }
        while (sequence.get() < 80 || cluster.broker(cluster.leader()).raft().logStart(ID.groupId()) < 2) {
            appendKeyed(sequence.getAndIncrement());
        }
        // Each record makes the source compact, which changes its first file. Copying a record takes one read, so
        // a replica could never catch up if every read added one.
        cluster.beforeRead((node, read) -> {
            if (read % 2 == 0) {
                appendKeyed(sequence.getAndIncrement());
            }
        });

        cluster.start(away);
        cluster.broker(away).storage().setFeatureLevel(5);

        waiting().until(() -> cluster.broker(away).partition().highWatermark() >= sequence.get());
        for (AutoCloseable cleanup : cleanups) {
            cleanup.close();
        }
    }

    private void appendKeyed(int sequence) {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, 1 << 20);
        assertThat(batch.tryAppend(1_000, new byte[] {(byte) (sequence % 80)}, new byte[3_000], List.of()))
                .isTrue();
        cluster.append(ValidBatch.check(batch.build(79, (short) 0, sequence), 1 << 20, true));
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
    void shouldNotOpenWithADamagedSideloadedEntryThatItMayHaveAcknowledged() throws IOException {
        appendLarge(0);
        int leader = cluster.leader();
        for (int node : NODES) {
            if (node != leader) {
                cluster.stop(node);
            }
        }
        var unused = cluster.broker(leader).partition().append(ValidBatches.of(1_000, "alone".repeat(1_000)));
        Path segment = cluster.replica(leader).resolve("00000000000000000000.log");
        waiting().until(() -> textOf(segment).contains("alone"));
        waiting().until(() -> !cluster.broker(leader).partition().leadership().isLeader());
        cluster.stop(leader);
        Files.writeString(segment, textOf(segment).replace("alone", "ALONE"), StandardCharsets.ISO_8859_1);

        cluster.start(leader);

        assertThat(cluster.broker(leader).raft().refusal(ID.groupId()))
                .hasValueSatisfying(refusal -> assertThat(refusal).hasMessageContaining("must rejoin"));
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

package io.flotilla.raftlog.partition.replica;

import static io.flotilla.raftlog.partition.replica.StorageCluster.ID;
import static io.flotilla.raftlog.partition.replica.StorageCluster.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.PartitionSettings;
import io.flotilla.raftlog.partition.ValidBatch;
import io.flotilla.raftlog.partition.rules.CleanupSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A follower fetches files when the write-ahead log no longer has the entries that it lacks. */
class WalCatchUpTest extends WalClusterFixture {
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
}

package io.flotilla.raftlog.partition.replica;

import static io.flotilla.raftlog.partition.replica.StorageCluster.ID;
import static io.flotilla.raftlog.partition.replica.StorageCluster.waiting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.raftlog.catchup.DiskSpace;
import io.flotilla.raftlog.partition.ValidBatch;
import io.flotilla.raftlog.partition.repair.IncompleteReplica;
import io.flotilla.raftlog.partition.rules.CleanupSettings;
import io.flotilla.raftlog.partition.state.CheckpointFile;
import io.flotilla.raftlog.raft.RaftHost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A lagging or paused replica on a disk that cannot hold two copies of its partition. */
@Tag("long")
class SpaceReclaimerTest extends WalClusterFixture {
    private static final int KEYS = 30;
    private static final int VALUE_BYTES = 20_000;
    private static final long RESERVE_BYTES = 100_000;
    private static final long COPY_BYTES = KEYS * VALUE_BYTES;

    private final IOException paused = new IOException("the disk is full");
    private final AtomicLong capacityBytes = new AtomicLong(RESERVE_BYTES + COPY_BYTES * 3 / 2);
    private final AtomicLong leastFreeBytes = new AtomicLong(Long.MAX_VALUE);
    private int records;
    private int away;

    @Test
    void shouldDeleteExpiredSegmentsBeforeItFetchesAndKeepTheOthers() throws IOException {
        missOneCopy();
        trimTo(KEYS - 6);

        startOnSmallDisk();

        assertCatchesUpAboveTheReserve();
        assertThat(cluster.broker(away).storage().fetchedBytes()).isLessThan(COPY_BYTES + VALUE_BYTES);
        assertThat(cluster.data(away).resolve("quarantine")).doesNotExist();
    }

    @Test
    void shouldDeleteSegmentsThatTheOthersHaveCompacted() throws Exception {
        missOneCopy();
        compact();

        startOnSmallDisk();
        cluster.broker(away).storage().setFeatureLevel(5);

        assertCatchesUpAboveTheReserve();
    }

    @Test
    void shouldKeepItsSegmentsAndWaitIfTheFetchCannotFit() throws IOException {
        missOneCopy();
        AtomicInteger attempts = new AtomicInteger();
        cluster.beforeAsk((node, none) -> attempts.incrementAndGet());

        startOnSmallDisk();
        waiting()
                .until(() ->
                        attempts.get() > 2 || cluster.broker(away).storage().fetchedBytes() > 0);

        assertThat(cluster.broker(away).storage().fetchedBytes()).isZero();
        assertThat(cluster.broker(away).partition().failure()).isEmpty();
        capacityBytes.addAndGet(COPY_BYTES);
        assertCatchesUpAboveTheReserve();
    }

    @Test
    void shouldCatchUpAfterACrashThatLeftSomeOfTheDeletedSegments() throws IOException {
        missOneCopy();
        trimTo(KEYS);
        Map<String, byte[]> before = cluster.segmentsOf(away);
        startOnSmallDisk();
        waiting().until(() -> cluster.segmentsOf(away).isEmpty());
        cluster.stop(away);
        before.remove(List.copyOf(before.keySet()).get(3));
        for (Map.Entry<String, byte[]> segment : before.entrySet()) {
            Files.write(cluster.replica(away).resolve(segment.getKey()), segment.getValue());
        }

        startOnSmallDisk();

        assertCatchesUpAboveTheReserve();
    }

    @Test
    void shouldFreeAPausedReplicaOnlyOfWhatItsGroupHasTrimmed() throws IOException {
        appendCopyToAll();
        PartitionHost host = cluster.broker(away).storage();
        host.pause(ID, paused);
        appendCopy();
        host.trimPaused(ID, paused);
        assertThat(cluster.broker(away).partition().failure()).contains(paused);

        trimTo(records);
        host.trimPaused(ID, paused);

        assertThat(cluster.segmentsOf(away)).isEmpty();
        assertThat(cluster.broker(away).partition().failure()).containsInstanceOf(IncompleteReplica.class);
        int leader = cluster.leader();
        waiting().until(() -> cluster.broker(6 - leader - away).partition().logStartOffset() == records);
        cluster.stop(leader); // the only source is a follower that cannot be elected without this replica
        waiting().until(() -> {
            host.repair(ID);
            return cluster.broker(away).partition().failure().isEmpty();
        });
        appendCopy();
        cluster.awaitEqual(records);
    }

    @Test
    void shouldKnowAVoterThatWasAddedInTheEntriesThatItSkips() throws IOException {
        appendCopyToAll();
        PartitionHost host = cluster.broker(away).storage();
        host.pause(ID, paused);
        addFourthVoter();
        trimTo(records);
        host.trimPaused(ID, paused);

        cluster.awaitRepaired(away);

        assertThat(cluster.group(away, ID.groupId()).peers()).hasSize(4);
    }

    @Test
    void shouldNotAdoptVotersThatAreNewerThanTheFetchedCheckpoint() throws IOException {
        appendCopyToAll();
        long checkpointIndex =
                cluster.group(away, ID.groupId()).progress().orElseThrow().appliedIndex();
        cluster.broker(away).storage().pause(ID, paused);
        RaftHost raft = cluster.host(away);
        ByteBuffer three = raft.configuration(ID.groupId()).orElseThrow();
        addFourthVoter();
        ByteBuffer four = waiting()
                .until(
                        () -> cluster.host(cluster.leader())
                                .configuration(ID.groupId())
                                .orElseThrow(),
                        now -> !now.equals(three));

        assertThatThrownBy(() -> raft.adoptConfiguration(ID.groupId(), four, checkpointIndex))
                .hasMessageContaining("after the offered checkpoint at " + checkpointIndex);

        assertThat(raft.configuration(ID.groupId())).contains(three);
    }

    private void addFourthVoter() throws IOException {
        cluster.start(4);
        cluster.broker(4)
                .storage()
                .join(ID, 0, CheckpointFile.read(cluster.replica(away), ID).settings());
        cluster.awaitRepaired(4);
    }

    @Test
    void shouldDeleteNothingWhileItMayBePartOfTheLastMajority() throws IOException {
        appendCopyToAll();
        Map<String, byte[]> before = cluster.segmentsOf(away);
        cluster.stop(6 - away - cluster.leader());
        trimTo(records);
        cluster.broker(away).storage().pause(ID, paused);
        String first = before.keySet().iterator().next();
        Files.write(cluster.replica(away).resolve(first), before.get(first)); // as if it had not applied the trim

        cluster.broker(away).storage().trimPaused(ID, paused);

        assertThat(cluster.segmentsOf(away)).containsKey(first);
        assertThat(cluster.broker(away).partition().failure()).contains(paused);
    }

    private void appendCopy() {
        for (int key = 0; key < KEYS; key++) {
            BatchBuilder batch = new BatchBuilder(Compression.NONE, 1 << 20);
            assertThat(batch.tryAppend(1_000, new byte[] {(byte) key}, new byte[VALUE_BYTES], List.of()))
                    .isTrue();
            cluster.append(ValidBatch.check(batch.build(79, (short) 0, records++), 1 << 20, true));
        }
    }

    private void appendCopyToAll() {
        appendCopy();
        cluster.awaitEqual(records);
        away = cluster.follower();
    }

    private void missOneCopy() throws IOException {
        appendCopyToAll();
        long applied = cluster.broker(away).partition().appliedIndex();
        cluster.stop(away);
        appendCopy();
        cluster.awaitPurgedBeyond(applied + 1);
        waiting()
                .until(() -> CheckpointFile.read(cluster.replica(cluster.leader()), ID)
                                .end()
                                .endOffset()
                        == records);
    }

    private void trimTo(long offset) {
        cluster.onLeader(leader -> leader.advanceLogStart(offset));
        waiting()
                .until(() -> CheckpointFile.read(cluster.replica(cluster.leader()), ID)
                                .logStartOffset()
                        == offset);
    }

    private void compact() throws Exception {
        NODES.stream()
                .filter(cluster::isRunning)
                .forEach(node -> cluster.broker(node).storage().setFeatureLevel(5));
        int leader = cluster.leader();
        CleanupSettings atOnce = new CleanupSettings(1, true, 0, 0, Long.MAX_VALUE, Long.MAX_VALUE);
        try (AutoCloseable cleanup =
                cluster.broker(leader).storage().startCleanup(id -> Optional.of(atOnce), Duration.ofMillis(50))) {
            waiting()
                    .until(() -> CheckpointFile.read(cluster.replica(leader), ID)
                                    .cleaned()
                                    .upTo()
                            == records);
        }
    }

    private void startOnSmallDisk() throws IOException {
        cluster.beforeRead((node, read) -> leastFreeBytes.accumulateAndGet(freeBytes(), Math::min));
        cluster.start(away, new DiskSpace(this::freeBytes, RESERVE_BYTES));
    }

    private long freeBytes() throws IOException {
        try (Stream<Path> files = Files.walk(cluster.replica(away))) {
            return capacityBytes.get()
                    - files.filter(file -> !file.toString().endsWith(".kept"))
                            .mapToLong(file -> file.toFile().length())
                            .sum();
        }
    }

    private void assertCatchesUpAboveTheReserve() {
        cluster.awaitRepaired(away);
        waiting().untilAsserted(cluster::assertEqualSegments);
        assertThat(leastFreeBytes).hasValueBetween(RESERVE_BYTES, capacityBytes.get());
    }
}

package io.flotilla.simulation.raft;

import static io.flotilla.simulation.raft.SimulatedCluster.NODES;
import static io.flotilla.simulation.raft.SimulatedCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.simulation.network.Faults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Followers that catch up after the leader has purged its log beyond the index that it has recorded for them. */
class PurgedLogPrefixTest extends GroupFixture {
    /** As many of these fill a file of the log that the next begins another, whatever else is in it. */
    private static final int BIG = 8000;

    private static final int BIG_IN_FILE = SimulatedCluster.LOG.segmentBytes() / BIG;

    private int leader;
    private int follower;

    @BeforeEach
    void startCluster() throws IOException {
        start(SimulatedCluster.inMemory(1, directory));
    }

    @Test
    void shouldSendTheFirstEntryOfTheLogToAFollowerWhoseCheckpointEndsBeforeIt() throws IOException {
        long edge = fillFile();
        follower = leader % NODES.size() + 1;
        awaitApplied(follower, edge);
        checkpoint(follower);
        group.suspend(follower);
        propose();
        long last = propose();
        checkpoint(leader);
        awaitLogWithout(edge);

        group.resume(follower);

        awaitApplied(follower, last);
        assertThat(group.state(follower).installed()).isZero();
    }

    @Test
    void shouldFindOutHowFarAFollowerIsWhoseAnswersWereLostWhileTheLogWasPurged() throws IOException {
        propose();
        follower = leader % NODES.size() + 1;
        group.setIncoming(follower, Faults.CUT);
        group.setOutgoing(follower, Faults.CUT);
        long edge = fillFile();
        long last = propose();
        group.setIncoming(follower, Faults.NONE); // hears all of them at once
        awaitApplied(follower, last);
        checkpoint(leader);
        awaitLogWithout(edge);

        group.setAll(Faults.NONE);

        awaitApplied(follower, propose());
        assertThat(group.state(follower).installed()).isZero();
    }

    @Test
    void shouldContinueAfterASnapshotIfEveryResponseArrivesAfterTheNextRequest() throws IOException {
        purgeWithoutFollower();
        group.setOutgoing(follower, new Faults(false, 0, 0, 0, 1_000));

        group.resume(follower);
        await().atMost(TIMEOUT).until(() -> group.state(follower).installed() > 0);

        awaitApplied(follower, propose());
    }

    @Test
    void shouldStopAFollowerThatCannotStartItsFetch() throws IOException {
        Error noThread = new OutOfMemoryError("unable to create native thread");
        purgeWithoutFollower();
        group.setIncoming(follower, Faults.CUT);
        group.resume(follower);
        RecordingStateMachine state = group.state(follower);
        state.throwOnFetch(noThread);

        group.setAll(Faults.NONE);

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(state.failure()).hasRootCause(noThread));
        group.suspend(follower);
        group.resume(follower);
        awaitApplied(follower, propose());
    }

    private void purgeWithoutFollower() throws IOException {
        long first = propose();
        follower = leader % NODES.size() + 1;
        awaitApplied(follower, first);
        group.suspend(follower);
        fillFile();
        fillFile();
        checkpoint(leader);
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(logFiles()).hasSize(1));
    }

    /**
     * Proposes an entry through the leader, whoever that is: on a busy machine it may be another than before.
     *
     * @return the entry's index
     */
    private long propose() {
        return await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(CompletionException.class)
                .until(this::proposed, index -> index >= 0);
    }

    private long proposed() {
        Optional<Integer> leading = group.readyLeader();
        if (leading.isEmpty()) {
            return -1;
        }
        leader = leading.get();
        Object answer = group.member(leader).propose(ByteBuffer.allocate(BIG)).join();
        return ((LogPosition) answer).index();
    }

    /** @return index of the last entry in the file */
    private long fillFile() {
        long last = 0;
        for (int i = 0; i < BIG_IN_FILE; i++) {
            last = propose();
        }
        return last;
    }

    private void checkpoint(int node) {
        group.member(node).checkpoint().join();
    }

    private void awaitApplied(int node, long index) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(group.state(node).position().index()).isGreaterThanOrEqualTo(index));
    }

    /** Waits until the leader has removed the file of its log that ends with an entry. */
    private void awaitLogWithout(long index) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(logFiles()).isNotEmpty().noneMatch(name -> name.endsWith("-" + index)));
    }

    private List<String> logFiles() {
        try (Stream<Path> files = Files.walk(directory.resolve("node-" + leader))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("log_"))
                    .toList();
        } catch (IOException | UncheckedIOException changing) {
            return List.of(); // a file went while the directory was read
        }
    }
}

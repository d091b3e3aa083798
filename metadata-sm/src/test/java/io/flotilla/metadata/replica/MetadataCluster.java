package io.flotilla.metadata.replica;

import static org.awaitility.Awaitility.await;

import io.flotilla.metadata.Fixtures;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.RatisHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import org.awaitility.core.ConditionFactory;

/** Three voters of a metadata group on the loopback address, with real consensus and real files. */
final class MetadataCluster implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(30);

    /** What every replica's clock says. */
    static final long STEADY_MILLIS = 1_000;

    private static final GroupId GROUP = MetadataReplica.groupIdOf(Fixtures.CLUSTER);
    private static final int VOTERS = 3;

    /** So small that some hundred commands fill several files. */
    private static final int RAFT_FILE_BYTES = 64 << 10;

    private final Path directory;
    private final Map<Integer, Voter> voters = new ConcurrentSkipListMap<>();
    private final Map<Integer, Integer> ports = new TreeMap<>();

    private MetadataCluster(Path directory) {
        this.directory = directory;
    }

    /** Forms a new cluster. */
    static MetadataCluster form(Path directory) throws IOException {
        MetadataCluster cluster = new MetadataCluster(directory);
        for (int node = 1; node <= VOTERS; node++) {
            cluster.open(node);
        }
        List<Peer> peers =
                cluster.voters.values().stream().map(voter -> voter.host.peer()).toList();
        for (Voter voter : cluster.voters.values()) {
            voter.replica.attach(voter.host.create(GROUP, peers));
        }
        return cluster;
    }

    private Voter open(int node) throws IOException {
        Path data = directory.resolve("broker-" + node);
        MetadataReplica replica = MetadataReplica.open(
                data.resolve("metadata"),
                Fixtures.CLUSTER,
                minIndex -> snapshotOfAnother(node, minIndex),
                () -> STEADY_MILLIS);
        RaftSettings settings = RaftSettings.in(data.resolve("raft"))
                .withAddress("127.0.0.1", "127.0.0.1", ports.getOrDefault(node, 0))
                .withElectionTimeout(Duration.ofMillis(400), Duration.ofMillis(800))
                .withLog(new RaftSettings.Log((1 << 20) + (64 << 10), RAFT_FILE_BYTES, RAFT_FILE_BYTES));
        RatisHost host = RatisHost.open(
                settings,
                PeerId.of(node, "dir_" + node),
                id -> id.equals(GROUP) ? Optional.of(replica.state()) : Optional.empty());
        Voter voter = new Voter(replica, host);
        voters.put(node, voter);
        host.start();
        ports.put(node, host.peer().port());
        return voter;
    }

    private ByteBuffer snapshotOfAnother(int node, long minIndex) throws IOException {
        IOException nobody = new IOException("no other voter runs");
        for (Map.Entry<Integer, Voter> voter : List.copyOf(voters.entrySet())) {
            try {
                if (voter.getKey() != node) {
                    return voter.getValue().replica.snapshot(minIndex);
                }
            } catch (Refused behind) {
                nobody.addSuppressed(behind);
            }
        }
        throw nobody;
    }

    /** Index of the first entry that is still in a voter's Raft log. */
    long raftLogStart(int node) throws IOException {
        return voter(node).host.logStart(GROUP);
    }

    /** Starts a stopped voter from its files, on its former port. */
    void start(int node) throws IOException {
        Voter voter = open(node);
        voter.replica.attach(voter.host.group(GROUP).orElseThrow());
    }

    void stop(int node) throws IOException {
        Voter voter = voters.remove(node);
        if (voter != null) {
            voter.close();
        }
    }

    MetadataReplica replica(int node) {
        return voter(node).replica;
    }

    private Voter voter(int node) {
        return Objects.requireNonNull(voters.get(node), "voter " + node + " is stopped");
    }

    private static ConditionFactory waiting() {
        return await().atMost(PATIENCE).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10));
    }

    /** Waits for a leader that is ready, and returns its node. */
    int leader() {
        return waiting().until(this::readyLeader, Optional::isPresent).orElseThrow();
    }

    private Optional<Integer> readyLeader() {
        return voters.keySet().stream()
                .filter(node -> replica(node).leadership().ready())
                .findFirst();
    }

    /** Proposes at whoever leads, again until an outcome is known: the tests' commands may be applied twice. */
    Outcome propose(MetadataCommand command) {
        return waiting()
                .ignoreExceptionsInstanceOf(CompletionException.class)
                .until(() -> replica(leader()).propose(command).join(), Objects::nonNull);
    }

    void awaitImageEverywhere(MetadataImage image) {
        for (Voter voter : voters.values()) {
            waiting().until(() -> voter.replica.image().equals(image));
        }
    }

    /** Has every voter checkpoint until its log up to a position can be forgotten. */
    void checkpointUpTo(long index) {
        for (Voter voter : voters.values()) {
            waiting().until(() -> {
                LogPosition durable =
                        voter.host.group(GROUP).orElseThrow().checkpoint().join();
                return durable.index() >= index;
            });
        }
    }

    /** Stops all voters at the same time, since each waits up to a second for Ratis's log. */
    void stopAll() {
        List<CompletableFuture<Void>> stops = List.copyOf(voters.keySet()).stream()
                .map(node -> CompletableFuture.runAsync(
                        () -> {
                            try {
                                stop(node);
                            } catch (IOException failure) {
                                throw new UncheckedIOException(failure);
                            }
                        },
                        task -> new Thread(task, "stop-" + node).start()))
                .toList();
        CompletableFuture.allOf(stops.toArray(CompletableFuture[]::new)).join();
    }

    @Override
    public void close() {
        stopAll();
    }

    private record Voter(MetadataReplica replica, RatisHost host) {
        void close() throws IOException {
            host.close();
            replica.close();
        }
    }
}

package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.raft.LogSharing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Three replicas whose only Raft log is the write-ahead log. Batches of 4 KB and more are sideloaded. */
abstract class WalClusterFixture {
    static final int RECORDS = 20;
    static final List<Integer> NODES = List.of(1, 2, 3);
    static final Duration ELECTION_TIMEOUT_MAX = Duration.ofSeconds(2);

    StorageCluster cluster;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        cluster = new StorageCluster(
                directory, ELECTION_TIMEOUT_MAX, LogSharing.ofAll(1).sideloadingFrom(4_000));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    void appendLarge(int sequence) {
        cluster.append(ValidBatches.numbered(78, (short) 0, sequence, 1_000, ("large " + sequence).repeat(1_000)));
    }

    void assertEqualSegments(long highWatermark) throws IOException {
        cluster.awaitEqual(highWatermark);
        cluster.assertEqualSegments();
    }

    List<Path> walFiles(int node) throws IOException {
        try (Stream<Path> files = Files.list(cluster.data(node).resolve("raft/wal"))) {
            return files.toList();
        }
    }

    static String textOf(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}

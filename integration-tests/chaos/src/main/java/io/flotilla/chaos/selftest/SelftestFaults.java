package io.flotilla.chaos.selftest;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.inject.InjectedBug;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The faults that only the selftest uses, including the damage that a {@link StaleQuorumFault} does. */
final class SelftestFaults {
    /** Kept after a log's last nonzero byte, since its checksum may end with zeros. */
    private static final int CHECKSUM_BYTES = 4;

    private SelftestFaults() {}

    /** Replaces a standard fault with the variant that a bug's scenario needs. */
    static void register(InjectedBug injectedBug, LocalBackend backend) {
        if (injectedBug == InjectedBug.P12) {
            backend.registry().put(FaultId.BIT_ROT, (spec, seed) -> new CorruptRecordFault(backend.site(), spec, seed));
        }
        if (injectedBug == InjectedBug.P13) {
            backend.registry()
                    .put(
                            FaultId.BIT_ROT,
                            (spec, seed) -> new StaleQuorumFault(backend.cluster(), seed, new TruncatedLogs()));
        }
        if (injectedBug == InjectedBug.P20) {
            backend.registry()
                    .put(FaultId.WIPE, (spec, seed) -> new StaleQuorumFault(backend.cluster(), seed, new Wiped()));
        }
    }

    /** Removes what a broker has acknowledged since a marked moment. */
    interface Damage {
        /** Whether the broker may vote for the cluster's metadata: its metadata is damaged, too, if so. */
        boolean mayVoteForMetadata();

        /** Marks the moment. */
        void mark(Path data) throws IOException;

        /** Damages the killed broker's files, and describes what it did. */
        String apply(Path data) throws IOException;
    }

    /** Cuts the files of the write-ahead log back to the length that they had. */
    private static final class TruncatedLogs implements Damage {
        private final Map<Path, Long> lengths = new TreeMap<>();

        @Override
        public boolean mayVoteForMetadata() {
            return true;
        }

        @Override
        public void mark(Path data) throws IOException {
            for (Path log : openLogs(data)) {
                lengths.put(log, contentLength(log));
            }
        }

        @Override
        public String apply(Path data) throws IOException {
            long cut = 0;
            for (Map.Entry<Path, Long> log : lengths.entrySet()) {
                if (Files.exists(log.getKey())) {
                    cut += Math.max(0, contentLength(log.getKey()) - log.getValue());
                    try (RandomAccessFile file =
                            new RandomAccessFile(log.getKey().toFile(), "rw")) {
                        file.setLength(Math.min(file.length(), log.getValue()));
                    }
                }
            }
            return "cut " + cut + " bytes of " + lengths.size() + " Raft logs";
        }

        private static List<Path> openLogs(Path data) throws IOException {
            try (Stream<Path> files = Files.list(data.resolve("raft/wal"))) {
                return files.filter(file -> file.getFileName().toString().startsWith("log_"))
                        .toList();
            }
        }

        private static long contentLength(Path log) throws IOException {
            byte[] content = Files.readAllBytes(log);
            int length = content.length;
            while (length > 0 && content[length - 1] == 0) {
                length--;
            }
            return Math.min(content.length, length + CHECKSUM_BYTES);
        }
    }

    /** Empties the data directory. */
    private static final class Wiped implements Damage {
        @Override
        public boolean mayVoteForMetadata() {
            return false;
        }

        @Override
        public void mark(Path data) {}

        @Override
        public String apply(Path data) throws IOException {
            DirectoryTree.delete(data);
            return "deleted " + data;
        }
    }

    /** Kills several brokers, all before any is waited for. */
    static void kill(ProcessCluster cluster, List<Integer> brokers) {
        for (int broker : brokers) {
            cluster.expectExit(broker);
            ProcessHandle.of(cluster.pid(broker)).ifPresent(ProcessHandle::destroyForcibly);
        }
        brokers.forEach(cluster::kill9);
    }
}

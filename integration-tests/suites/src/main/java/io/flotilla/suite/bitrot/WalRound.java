package io.flotilla.suite.bitrot;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.fault.data.StorageUnit;
import io.flotilla.chaos.fault.data.StorageUnits;
import io.flotilla.chaos.fault.shim.UnreadableBlock;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Restarts all brokers at once, each with damage at its own place in a file of its write-ahead log, and in one copy of its
 * manifest. Such damage may stay on disk until its file is reused, so only the state of the replicas counts.
 */
final class WalRound {
    private static final List<String> PREFIXES = List.of("log_", "manifest-");

    /** The damage of one place. */
    enum Mutation {
        FLIP,
        UNREADABLE
    }

    /** @param position of a byte that the broker has written */
    record Place(int broker, StorageUnit unit, Path file, int position) {
        @Override
        public String toString() {
            return "byte " + position + " of " + file.getFileName() + " on broker " + broker;
        }
    }

    record Result(Place place, DamageOutcome outcome) {}

    private final LocalBackend backend;
    private final ProcessCluster cluster;
    private final String topic;
    private final SplittableRandom random;

    WalRound(LocalBackend backend, String topic, long seed) {
        this.backend = backend;
        this.cluster = backend.cluster();
        this.topic = topic;
        this.random = new SplittableRandom(seed);
    }

    int places() {
        return PREFIXES.size() * cluster.brokerIds().size();
    }

    /**
     * Half of the rounds kill the brokers, so that the log has entries that no checkpoint covers.
     *
     * @param write appends to every partition, and returns when that is acknowledged
     */
    List<Result> play(Mutation mutation, Runnable write) throws IOException {
        Map<Integer, RepairWatcher> watchers = new TreeMap<>();
        for (int id : cluster.brokerIds()) {
            watchers.put(id, new RepairWatcher(cluster, id, new ReplicaComparison(cluster, id, topic)));
        }
        if (random.nextBoolean()) {
            cluster.killAll9();
        } else {
            cluster.brokerIds().forEach(cluster::stop);
        }
        List<Place> places = draw();
        List<UnreadableBlock> blocks = new ArrayList<>();
        try {
            for (Place place : places) {
                damage(place, mutation).ifPresent(blocks::add);
            }
            cluster.startAll();
            write.run();
            watchers.values().forEach(watcher -> watcher.await(List.of()));
            if (blocks.stream().anyMatch(block -> block.failedReads() == 0)) {
                throw new IllegalStateException("one of the unreadable blocks was never read: " + places);
            }
        } finally {
            blocks.forEach(UnreadableBlock::close);
        }
        return check(places, watchers);
    }

    private List<Place> draw() throws IOException {
        List<Place> places = new ArrayList<>();
        for (int id : cluster.brokerIds()) {
            StorageUnit log =
                    StorageUnits.writeAheadLogOf(cluster.dataDirectory(id)).orElseThrow();
            for (String prefix : PREFIXES) {
                List<Path> files = log.files().stream()
                        .filter(file -> String.valueOf(file.getFileName()).startsWith(prefix))
                        .toList();
                Path file = files.get(random.nextInt(files.size()));
                places.add(new Place(id, log, file, writtenByteOf(Files.readAllBytes(file))));
            }
        }
        return places;
    }

    /** Rounds are padded to whole blocks, so most bytes of a file are zeros that mean nothing. */
    private int writtenByteOf(byte[] content) {
        int start = random.nextInt(content.length);
        for (int step = 0; step < content.length; step++) {
            int position = step < 1_000 ? random.nextInt(content.length) : (start + step) % content.length;
            if (content[position] != 0) {
                return position;
            }
        }
        return start;
    }

    private Optional<UnreadableBlock> damage(Place place, Mutation mutation) throws IOException {
        if (mutation == Mutation.UNREADABLE) {
            int block = place.position() - place.position() % UnreadableBlock.BYTES;
            return Optional.of(new UnreadableBlock(backend.shim(), place.broker(), place.file(), block));
        }
        try (RandomAccessFile file = new RandomAccessFile(place.file().toFile(), "rwd")) {
            file.seek(place.position());
            int intact = file.read();
            file.seek(place.position());
            file.write(intact ^ (1 << random.nextInt(Byte.SIZE)));
        }
        return Optional.empty();
    }

    private static List<Result> check(List<Place> places, Map<Integer, RepairWatcher> watchers) throws IOException {
        List<Result> results = new ArrayList<>();
        for (Map.Entry<Integer, RepairWatcher> broker : watchers.entrySet()) {
            for (Place place : places) {
                if (place.broker() == broker.getKey()) {
                    results.add(new Result(place, broker.getValue().outcomeIn(place.unit())));
                }
            }
        }
        return results;
    }
}

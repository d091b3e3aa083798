package io.flotilla.simulation.year;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.replica.SteppedLeaders;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.segment.SegmentDescription;
import io.flotilla.simulation.storage.Violation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Samples the sizes of the broker and of each permanent topic, and checks that they level off. */
final class SizeChecker {
    /** The slowest of the broker's sizes is the list of request ids, which takes some weeks to fill. */
    private static final Duration BROKER_WARM_UP = Duration.ofDays(45);

    private static final long SLACK_BYTES = 2 << 10;
    private static final long SLACK_ROWS = 10;
    private static final long SLACK_ROCKSDB_BYTES = 512 << 10;

    private final SimulatedBroker broker;
    private final DurableState durable;
    private final TopicChurn topics;
    private final TransactionWorkload transactions;
    private final Map<String, SizeSeries> series = new LinkedHashMap<>();

    SizeChecker(SimulatedBroker broker, DurableState durable, TopicChurn topics, TransactionWorkload transactions) {
        this.transactions = transactions;
        this.broker = broker;
        this.durable = durable;
        this.topics = topics;
    }

    /** Must follow a flush, after which the disk holds no segment that retention has dropped. */
    void sample() throws IOException {
        RunningBroker running = broker.running();
        SteppedLeaders partitions = running.partitions();
        Map<GroupId, Long> rows = running.index().countRows();
        for (TopicWorkload topic : topics.permanent()) {
            sample(topic.plan(), topic.id(), rows.getOrDefault(topic.id().groupId(), 0L));
        }
        for (TransactionalTopic topic : transactions.topics()) {
            sample(topic.plan(), topic.id(), rows.getOrDefault(topic.id().groupId(), 0L));
        }
        add(
                "transactional ids",
                BROKER_WARM_UP,
                SLACK_ROWS,
                running.transactions().transactions().size());
        List<Object> metadata = List.of(running.metadata(), running.coordinator());
        add("disk bytes of all partitions", bytesIn(durable.partitionsDirectory(), ""));
        add("bytes of the object store", bytesIn(durable.storeDirectory(), ""));
        add("heap bytes of all partitions", RetainedSize.of(List.of(partitions), any -> false));
        add("heap bytes of the metadata", RetainedSize.of(metadata, any -> false));
        add("bytes of the metadata snapshot", running.metadata().snapshot(0).remaining());
        add("bytes of the index directory", BROKER_WARM_UP, SLACK_ROCKSDB_BYTES, indexBytes());
        partitions.ids().forEach(id -> rows.remove(id.groupId()));
        if (!rows.isEmpty()) {
            throw new Violation("late: the index has rows of purged topics: " + rows);
        }
    }

    private void sample(TopicPlan plan, PartitionId id, long indexRows) throws IOException {
        SteppedLeaders partitions = broker.running().partitions();
        String of = " of topic " + plan.name();
        long diskBytes = bytesIn(partitions.directoryOf(id), ".log");
        long segmentBytes = partitions.segments(id).stream()
                .mapToLong(SegmentDescription::bytes)
                .sum();
        if (diskBytes != segmentBytes) {
            throw new Violation("late: the files" + of + " have " + diskBytes + " bytes, its segments " + segmentBytes);
        }
        // A state reaches all other states through the tasks of the flusher that they share.
        long heapBytes = RetainedSize.of(List.of(partitions.state(id)), Runnable.class::isInstance);
        add("disk bytes" + of, plan.warmUp(), SLACK_BYTES, bytesIn(partitions.directoryOf(id), ""));
        add("heap bytes" + of, plan.warmUp(), SLACK_BYTES, heapBytes);
        add("checkpoint bytes" + of, plan.warmUp(), SLACK_BYTES, Files.size(partitions.checkpointOf(id)));
        add("index rows" + of, plan.warmUp(), SLACK_ROWS, indexRows);
    }

    private void add(String name, long bytes) {
        add(name, BROKER_WARM_UP, SLACK_BYTES, bytes);
    }

    private void add(String name, Duration warmUp, long slack, long size) {
        series.computeIfAbsent(name, absent -> new SizeSeries(name, warmUp, slack))
                .add(size);
    }

    private static long bytesIn(Path directory, String suffix) throws IOException {
        long bytes = 0;
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(suffix)).toList()) {
                bytes += Files.isRegularFile(file) ? Files.size(file) : 0;
            }
        }
        return bytes;
    }

    /** RocksDB deletes files in the background; {@link File#length} counts those as empty. */
    private long indexBytes() throws IOException {
        try (Stream<Path> files = Files.list(durable.indexDirectory())) {
            return files.map(Path::toFile).mapToLong(File::length).sum();
        }
    }

    /** Returns the sizes whose level a run of this length shows. */
    List<SizeSeries> conclusiveAfter(Duration uptime) {
        return series.values().stream()
                .filter(sizes -> sizes.isConclusiveAfter(uptime))
                .toList();
    }
}

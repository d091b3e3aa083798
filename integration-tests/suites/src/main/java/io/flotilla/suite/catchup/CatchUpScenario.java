package io.flotilla.suite.catchup;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.BulkProducer;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.client.Admin;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SegmentDigests;
import io.flotilla.suite.scenario.LosslessScenario;
import io.flotilla.suite.scenario.ProgressLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one of three brokers down until the others have purged the Raft entries that it lacks. When it returns, its
 * replica must catch up by fetching only the bytes that differ.
 */
final class CatchUpScenario extends LosslessScenario {
    private static final String TOPIC = "catch-up";
    private static final PartitionName PARTITION = new PartitionName(TOPIC, 0);
    private static final int HEAP_MIB = 512;
    private static final int REPLICAS = 3;
    private static final long BYTES_BEFORE = 8 << 20;
    private static final int RAFT_LOG_KEPT_BYTES = 1 << 20;

    /** A busy partition is written at up to half the rate of the fetch, in steps. */
    private static final int BUSY_STEPS_PER_SECOND = 2;

    private static final int BUSY_FETCH_BYTES_PER_SECOND = 16 << 20;
    /**
     * The limit on bytes fetched relative to bytes missing. The margin covers headers and the part of a segment that is
     * fetched again.
     */
    private static final double FETCHED_SHARE_MAX = 1.05;

    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(5);
    private static final Pattern RECEIVED = Pattern.compile("receivedBytes=(\\d+)");

    private final long bytes;
    private final boolean killedWhileFetching;
    private final boolean busy;
    private final ProgressLog progressLog = new ProgressLog(TOPIC);
    private @Nullable Path directory;
    private long differing;
    private long fetched;
    private Duration duration = Duration.ZERO;

    /**
     * @param bytes appended while the broker is down; at least 48 MiB, or the others' Raft logs may suffice
     * @param killedWhileFetching whether to kill the broker during the fetch; the number of bytes fetched is then not
     *     checked
     * @param busy whether to keep appending during the catch-up
     */
    CatchUpScenario(long bytes, boolean killedWhileFetching, boolean busy) {
        this.busy = busy;
        this.bytes = bytes;
        this.killedWhileFetching = killedWhileFetching;
    }

    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        Map<String, String> overrides = Map.of(
                "log.segment.bytes", Integer.toString(16 << 20),
                "raft.log.kept.bytes.max", Integer.toString(RAFT_LOG_KEPT_BYTES),
                "replica.fetch.bytes.per.second",
                        Integer.toString(busy ? BUSY_FETCH_BYTES_PER_SECOND : killedWhileFetching ? 8 << 20 : 1 << 30));
        var settings = new LocalSettings(REPLICAS, usual.directory(), HEAP_MIB, overrides, usual.jvmFlags());
        directory = usual.directory();
        return LocalBackend.open(settings.enabling(usual.enabled()));
    }

    @Override
    public List<Topic> topics() {
        return List.of(new Topic(TOPIC, 1, REPLICAS, Map.of()));
    }

    /** Starts no clients, because the scenario controls how much is appended. */
    @Override
    public List<Workload> start(WorkloadContext workloadContext) {
        return List.of();
    }

    @Override
    protected void run(ScenarioContext context, ProcessCluster cluster) throws IOException {
        Admin admin = cluster.client().admin();
        BulkProducer.append(context.workloadContext(), PARTITION, BYTES_BEFORE);
        SegmentDigests.awaitSettled(admin, TOPIC, STEP_TIMEOUT);
        int leader = cluster.leaders().busiest(TOPIC);
        int away = leader == 1 ? 2 : 1;
        context.during("absence", List.of(away), () -> {
            cluster.stop(away);
            progressLog.print("broker " + away + " is down; appending " + (bytes >> 20) + " MiB");
            BulkProducer.append(context.workloadContext(), PARTITION, bytes);
            awaitLine(cluster, cluster.leaders().busiest(TOPIC), "purged the Raft log");
            differing = bytesOf(cluster, leader) - bytesOf(cluster, away);
            progressLog.print("the other brokers have purged the entries that it lacks; starting it");
            restartAndCatchUp(context, cluster, away);
            return "broker " + away + " lacked " + differing + " bytes";
        });
        BulkProducer.append(context.workloadContext(), PARTITION, 1 << 20);
        SegmentDigests.awaitSettled(admin, TOPIC, STEP_TIMEOUT);
        fetched = fetchedBy(cluster, away);
        if (fetched == 0) {
            context.remark("the replica fetched nothing, though the others' Raft logs did not hold what it lacked");
        }
        if (!killedWhileFetching && fetched > FETCHED_SHARE_MAX * differing) {
            context.remark("fetched " + fetched + " bytes where " + differing + " differed");
        }
    }

    private void restartAndCatchUp(ScenarioContext context, ProcessCluster cluster, int away) {
        cluster.start(away);
        if (killedWhileFetching) {
            awaitLine(cluster, away, "fetching a replica");
            cluster.kill9(away);
            progressLog.print("killed it while it was fetching");
            cluster.start(away);
        }
        long readyNanos = System.nanoTime();
        if (busy) {
            appendUntilCaughtUp(context, cluster, away);
        }
        SegmentDigests.awaitSettled(cluster.client().admin(), TOPIC, STEP_TIMEOUT);
        duration = Duration.ofNanos(System.nanoTime() - readyNanos);
        progressLog.print("it has caught up");
    }

    private void appendUntilCaughtUp(ScenarioContext context, ProcessCluster cluster, int away) {
        int stepBytes = BUSY_FETCH_BYTES_PER_SECOND / 2 / BUSY_STEPS_PER_SECOND;
        for (long appended = 0; !isInSync(cluster, away); appended += stepBytes) {
            if (appended > 5 * bytes) {
                context.remark("the replica has not caught up while " + appended + " more bytes were appended");
                break;
            }
            long startNanos = System.nanoTime();
            BulkProducer.append(context.workloadContext(), PARTITION, stepBytes);
            differing += stepBytes;
            context.runFor(
                    Duration.ofSeconds(1).dividedBy(BUSY_STEPS_PER_SECOND).minusNanos(System.nanoTime() - startNanos));
        }
        SegmentDigests.awaitSettled(cluster.client().admin(), TOPIC, STEP_TIMEOUT);
        int fetches = cluster.log(away).linesWith("fetched a replica").size();
        int installed =
                cluster.log(away).linesWith("installed a fetched replica").size();
        if (installed < fetches) {
            context.remark("only " + installed + " of " + fetches + " complete fetches were installed");
        }
    }

    private static boolean isInSync(ProcessCluster cluster, int broker) {
        return cluster.client()
                .admin()
                .describeTopic(TOPIC)
                .partitions()
                .get(0)
                .inSyncBrokerIds()
                .filter(brokers -> brokers.contains(broker))
                .isPresent();
    }

    /**
     * Formats the segment bytes that the broker lacked, the bytes that it fetched, and the time from its readiness
     * until its replica had caught up.
     */
    String figures() {
        return String.format(
                Locale.ROOT,
                "differing=%d fetched=%d ratio=%.4f seconds=%.2f",
                differing,
                fetched,
                (double) fetched / differing,
                duration.toMillis() / 1e3);
    }

    /** Formats the run's directory for the verdict line. */
    String logs() {
        return " logs=" + directory;
    }

    private static long bytesOf(ProcessCluster cluster, int broker) {
        return bytesBelow(cluster.dataDirectory(broker).resolve("partitions"), "0");
    }

    /**
     * Sums the sizes of the files whose names start with {@code prefix}, excluding files that are
     * deleted meanwhile.
     */
    private static long bytesBelow(Path root, String prefix) {
        try (Stream<Path> files = Files.walk(root)) {
            long sum = 0;
            for (Path file : files.toList()) {
                if (Objects.requireNonNull(file.getFileName()).toString().startsWith(prefix)
                        && Files.isRegularFile(file)) {
                    sum += sizeOf(file);
                }
            }
            return sum;
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot list " + root, failure);
        } catch (UncheckedIOException vanished) {
            return Long.MAX_VALUE; // a file or directory was deleted during the walk; the caller polls again
        }
    }

    private static long sizeOf(Path file) throws IOException {
        try {
            return Files.size(file);
        } catch (NoSuchFileException vanished) {
            return 0;
        }
    }

    private static void awaitLine(ProcessCluster cluster, int broker, String text) {
        Awaiting.until(
                STEP_TIMEOUT,
                "broker " + broker + " to log '" + text + "'",
                () -> !cluster.log(broker).linesWith(text).isEmpty(),
                () -> cluster.log(broker).tail());
    }

    private static long fetchedBy(ProcessCluster cluster, int broker) {
        long sum = 0;
        for (String line : cluster.log(broker).linesWith("fetched a replica")) {
            Matcher received = RECEIVED.matcher(line);
            sum += received.find() ? Long.parseLong(received.group(1)) : 0;
        }
        return sum;
    }
}

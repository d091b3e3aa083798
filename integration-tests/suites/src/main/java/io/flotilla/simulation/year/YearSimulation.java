package io.flotilla.simulation.year;

import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.simulation.storage.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** One seeded run: it schedules the workloads, the faults, the broker's periodic tasks and the checks. */
public final class YearSimulation {
    /** The pause between two runs of retention, cleanup, topic purger and group expiry. */
    static final Duration CHECK_INTERVAL = StorageSettings.DEFAULT.retentionCheckInterval();

    /** A broker flushes and saves its clock every few seconds, which would take most of the run time. */
    private static final Duration FLUSH_INTERVAL = Duration.ofHours(1);

    /** Samples are a little less than half a day apart, so that they fall on every time of day. */
    private static final Duration SAMPLE_INTERVAL = Duration.ofHours(11);

    /**
     * What a run has done.
     *
     * @param records appended to the permanent topics
     * @param sizesChecked the number of sizes that were found to level off; a short run cannot tell for all
     */
    public record Result(
            long records,
            long compactions,
            int purgedTopics,
            int expiredGroups,
            int restarts,
            Duration outages,
            int sizesChecked) {}

    private final Timeline time;
    private final DurableState durable;
    private final SimulatedBroker broker;
    private final TopicChurn topics;
    private final GroupWorkload groups;
    private final FaultInjector faultInjector;
    private final TransactionWorkload transactions;
    private final SizeChecker sizes;

    private YearSimulation(Timeline time, DurableState durable, SimulatedBroker broker, SplittableRandom random) {
        this.time = time;
        this.durable = durable;
        this.broker = broker;
        this.topics = new TopicChurn(time, broker, random.split());
        this.groups = new GroupWorkload(time, broker, topics, random.split());
        this.faultInjector = new FaultInjector(time, broker, random.split(), this::checkReads);
        this.transactions = new TransactionWorkload(time, broker, random.split());
        this.sizes = new SizeChecker(broker, durable, topics, transactions);
    }

    /**
     * Runs a broker for so many days of uptime; outages come on top.
     *
     * @param directory an empty directory, which the caller deletes
     * @param report gets one line for each size that is checked
     * @throws Violation at the first difference from the model
     */
    public static Result run(long seed, int days, Path directory, Consumer<String> report) {
        Timeline time = new Timeline();
        DurableState durable = new DurableState(directory);
        try (SimulatedBroker broker = new SimulatedBroker(time, durable)) {
            return new YearSimulation(time, durable, broker, new SplittableRandom(seed))
                    .run(Duration.ofDays(days), report);
        } catch (IOException | RuntimeException failure) {
            String problem = failure instanceof Violation ? failure.getMessage() : failure.toString();
            throw new Violation("seed " + seed + ", day " + (time.uptime().toDays() + 1) + ": " + problem, failure);
        }
    }

    private Result run(Duration uptime, Consumer<String> report) throws IOException {
        topics.start();
        groups.start();
        transactions.start();
        faultInjector.start();
        time.repeat(() -> FLUSH_INTERVAL, () -> broker.running().noteClock());
        time.repeat(() -> CHECK_INTERVAL, this::expire);
        time.repeat(() -> FLUSH_INTERVAL, () -> broker.running().partitions().flush());
        time.repeat(() -> SAMPLE_INTERVAL, this::sample);
        time.runUntil(uptime);
        checkReads();
        List<SizeSeries> conclusive = sizes.conclusiveAfter(uptime);
        conclusive.forEach(series -> report.accept(series.summary()));
        conclusive.forEach(SizeSeries::requireLevel);
        report.accept(transactions.summary());
        return new Result(
                topics.permanent().stream()
                        .mapToLong(TopicWorkload::appendedRecords)
                        .sum(),
                topics.permanent().stream()
                        .mapToLong(TopicWorkload::compactions)
                        .sum(),
                topics.purged(),
                groups.expired(),
                broker.restarts(),
                time.outages(),
                conclusive.size());
    }

    private void expire() throws IOException {
        RunningBroker running = broker.running();
        running.partitions().applyRetention();
        topics.kept().forEach(TopicWorkload::checkRetention);
        running.partitions().cleanUp();
        topics.kept().forEach(TopicWorkload::checkCleanup);
        running.expireMetadata();
        topics.checkPurges();
        groups.checkExpiry();
        transactions.checkTimeouts();
    }

    private void sample() throws IOException {
        broker.running().backUp();
        durable.purgeLogs();
        broker.running().partitions().flush();
        checkReads();
        sizes.sample();
    }

    private void checkReads() {
        topics.kept().forEach(TopicWorkload::checkReads);
        groups.checkOffsets();
        transactions.checkReads();
    }
}

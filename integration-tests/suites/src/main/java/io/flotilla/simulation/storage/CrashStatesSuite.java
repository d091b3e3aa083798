package io.flotilla.simulation.storage;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.simulation.disk.CrashStates;
import io.flotilla.simulation.disk.SyncRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "crash-states",
        description = "Cuts the power of a simulated disk after every operation of a partition's storage and"
                + " of the write-ahead log, recovers from each possible crash state, and compares the"
                + " result with a model.")
@Listing(duration = "15 min", needs = "2 cores, 2 GiB")
public final class CrashStatesSuite extends Suite {
    private static final int WAL_STEPS = 600;
    private static final int COMPACTION_STEPS = 60;
    private static final StorageSimulation.Plan ALL_MOMENTS =
            new StorageSimulation.Plan(300, new CrashStates.Limits(12, 96), -1);

    @Option(
            names = "--states",
            paramLabel = "N",
            description = "Minimum number of crash states to try; default 10000000.")
    private long states = 10_000_000;

    @Option(names = "--seed", paramLabel = "S", description = "First of the consecutive seeds; random by default.")
    private long firstSeed = randomSeed();

    @Option(
            names = "--step",
            paramLabel = "N",
            description = "Try only the crash states at this step of the first seed, as named in a violation.")
    private long step = -1;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Number of seeds to run in parallel; default one per processor.")
    private int threads = Runtime.getRuntime().availableProcessors();

    private final AtomicLong tried = new AtomicLong();
    private final AtomicLong nextSeed = new AtomicLong();
    private final List<Violation> violations = new ArrayList<>();

    @Override
    protected Verdict run() throws InterruptedException, ExecutionException {
        nextSeed.set(firstSeed);
        if (step >= 0) {
            runNextSeed(new StorageSimulation.Plan(ALL_MOMENTS.commands(), ALL_MOMENTS.limits(), step));
        } else {
            runOnAllThreads();
        }
        double seconds = elapsed().toNanos() / 1e9;
        violations.forEach(violation -> System.out.println(violation.getMessage()));
        return Verdict.of(
                violations.isEmpty(),
                String.format(
                        Locale.ROOT,
                        "states=%d violations=%d first_seed=%d seeds=%d seconds=%.1f states_per_second=%.0f",
                        tried.get(),
                        violations.size(),
                        firstSeed,
                        nextSeed.get() - firstSeed,
                        seconds,
                        tried.get() / seconds));
    }

    private void runOnAllThreads() throws InterruptedException, ExecutionException {
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            List<Future<?>> runs = new ArrayList<>();
            for (int thread = 0; thread < threads; thread++) {
                runs.add(executor.submit(() -> {
                    while (tried.get() < states && violationCount() == 0) {
                        runNextSeed(ALL_MOMENTS);
                    }
                }));
            }
            for (Future<?> run : runs) {
                run.get();
            }
        } finally {
            executor.shutdownNow();
        }
    }

    private void runNextSeed(StorageSimulation.Plan plan) {
        long seed = nextSeed.getAndIncrement();
        try {
            long done = StorageSimulation.run(seed, plan, Machine.HONEST);
            if (plan.only() < 0) {
                done += WalSimulation.run(seed, WAL_STEPS, SyncRule.HONEST);
                done += CompactionSimulation.run(seed, COMPACTION_STEPS, SyncRule.HONEST);
            }
            System.out.println("seed " + seed + ": " + done + " crash states, " + tried.addAndGet(done) + " in all");
        } catch (Violation violation) {
            synchronized (violations) {
                violations.add(violation);
            }
        }
    }

    private int violationCount() {
        synchronized (violations) {
            return violations.size();
        }
    }
}

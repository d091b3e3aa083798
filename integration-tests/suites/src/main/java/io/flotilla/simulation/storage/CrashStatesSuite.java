package io.flotilla.simulation.storage;

import io.flotilla.simulation.disk.CrashStates;
import io.flotilla.simulation.disk.SyncRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run crash-states}. */
@Command(
        name = "run crash-states",
        mixinStandardHelpOptions = true,
        description = "Cuts the power of a simulated disk after every operation of a partition's storage and"
                + " of the write-ahead log, recovers from each possible crash state, and compares the"
                + " result with a model.")
public final class CrashStatesSuite implements Callable<Integer> {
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
    private long firstSeed = new SplittableRandom().nextInt(1_000_000);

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

    private CrashStatesSuite() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CrashStatesSuite()).execute(arguments));
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        long startNanos = System.nanoTime();
        nextSeed.set(firstSeed);
        if (step >= 0) {
            run(new StorageSimulation.Plan(ALL_MOMENTS.commands(), ALL_MOMENTS.limits(), step));
        } else {
            runOnAllThreads();
        }
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        violations.forEach(violation -> System.out.println(violation.getMessage()));
        System.out.println(String.format(
                Locale.ROOT,
                "VERDICT crash-states %s states=%d violations=%d first_seed=%d seeds=%d seconds=%.1f states_per_second=%.0f",
                violations.isEmpty() ? "PASS" : "FAIL",
                tried.get(),
                violations.size(),
                firstSeed,
                nextSeed.get() - firstSeed,
                seconds,
                tried.get() / seconds));
        return violations.isEmpty() ? 0 : 1;
    }

    private void runOnAllThreads() throws InterruptedException, ExecutionException {
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            List<Future<?>> runs = new ArrayList<>();
            for (int thread = 0; thread < threads; thread++) {
                runs.add(executor.submit(() -> {
                    while (tried.get() < states && violationCount() == 0) {
                        run(ALL_MOMENTS);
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

    private void run(StorageSimulation.Plan plan) {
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

package io.flotilla.suite.sim;

import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "sim",
        description = "Runs a partition's real replicas in one process over an in-memory network, kills,"
                + " disconnects and wipes them according to a seed, and compares them at the end. Threads"
                + " and clocks are real, so a failing seed may not fail every time.")
@Listing(duration = "3 min", needs = "2 cores, 2 GiB")
public final class SimSuite extends Suite {
    /** A simulation spends most of its time waiting for elections and for members to stop. */
    private static final int SIDE_BY_SIDE_PER_PROCESSOR = 4;

    @Option(names = "--seeds", paramLabel = "N", description = "Number of seeds to run; default 200.")
    private int seeds = 200;

    @Option(names = "--seed", paramLabel = "S", description = "First of the consecutive seeds; random by default.")
    private long firstSeed = randomSeed();

    @Option(
            names = "--side-by-side",
            paramLabel = "N",
            description = "Number of concurrent simulations; default 4 per processor.")
    private int sideBySide = SIDE_BY_SIDE_PER_PROCESSOR * Runtime.getRuntime().availableProcessors();

    @Option(names = "--plan", description = "Only print the plan of the first seed.")
    private boolean planOnly;

    @Override
    protected Verdict run() throws InterruptedException, ExecutionException {
        // Logback reads this when the first logger is created.
        System.setProperty("logback.configurationFile", "io/flotilla/suite/sim/sim-logback.xml");
        if (planOnly) {
            System.out.println(SimPlan.of(firstSeed));
            return Verdict.skipped("--plan runs nothing");
        }
        List<SimResult> results = runAll();
        double seconds = elapsed().toNanos() / 1e9;
        List<SimResult> failed =
                results.stream().filter(result -> !result.passed()).toList();
        failed.forEach(result -> System.out.println(result.report()));
        return Verdict.of(
                failed.isEmpty(),
                String.format(
                        Locale.ROOT,
                        "seeds=%d failed=%d first_seed=%d acknowledged=%d read=%d terms=%d recovery_ms_max=%d"
                                + " seconds=%.1f seeds_per_second=%.2f",
                        results.size(),
                        failed.size(),
                        firstSeed,
                        results.stream().mapToLong(SimResult::acknowledged).sum(),
                        results.stream().mapToLong(SimResult::read).sum(),
                        results.stream().mapToLong(SimResult::terms).sum(),
                        results.stream()
                                .mapToLong(result -> result.recovery().toMillis())
                                .max()
                                .orElse(0),
                        seconds,
                        results.size() / seconds));
    }

    private List<SimResult> runAll() throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(sideBySide);
        try {
            List<Future<SimResult>> running = new ArrayList<>();
            LongStream.range(firstSeed, firstSeed + seeds)
                    .forEach(seed -> running.add(threads.submit(() -> printed(PartitionSimulation.run(seed)))));
            List<SimResult> results = new ArrayList<>();
            for (Future<SimResult> result : running) {
                results.add(result.get());
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    private static SimResult printed(SimResult result) {
        System.out.println(String.format(
                Locale.ROOT,
                "seed %d: %s replicas=%d acknowledged=%d read=%d terms=%d recovery_ms=%d seconds=%.1f",
                result.seed(),
                result.passed() ? "ok" : "FAILED",
                result.plan().nodes(),
                result.acknowledged(),
                result.read(),
                result.terms(),
                result.recovery().toMillis(),
                result.took().toMillis() / 1e3));
        return result;
    }
}

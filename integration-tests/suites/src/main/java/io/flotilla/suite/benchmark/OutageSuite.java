package io.flotilla.suite.benchmark;

import io.flotilla.benchmarks.BenchmarkContext;
import io.flotilla.benchmarks.BenchmarkRunner;
import io.flotilla.benchmarks.Environment;
import io.flotilla.benchmarks.MeasuredCluster;
import io.flotilla.benchmarks.ProducerLoad;
import io.flotilla.client.ProducerSettings;
import io.flotilla.cluster.CatchUpWatcher;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.raftlog.catchup.CatchUpSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Entry point of {@code integration-tests/run outage}. */
@Command(
        name = "run outage",
        mixinStandardHelpOptions = true,
        description =
                "Writes 20 MB/s while a broker with many replicas is down. Measures the live heap of another broker,"
                        + " and then the time from the restart until all replicas have caught up, without further writes.")
public final class OutageSuite implements Callable<Integer> {
    private static final int AWAY = 3;
    private static final int HEAP_MIB = 1024;
    private static final int RECORD_BYTES = 16_000;
    private static final int RECORDS_PER_SECOND = 1_250;
    private static final int HEAP_SAMPLES = 5;
    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The time that catching up may take beyond the transfer of the bytes at the default rate. */
    private static final Duration OVERHEAD_MAX = Duration.ofMinutes(1);

    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    @Option(names = "--partitions", paramLabel = "N", description = "Partitions, each on all brokers; default 1000.")
    private int partitions = 1_000;

    @Option(names = "--seconds", paramLabel = "N", description = "Length of the outage; default 300.")
    private int seconds = 300;

    @Mixin
    private BenchmarkRunner benchmarkRunner;

    private OutageSuite() {}

    public static void main(String[] arguments) {
        BenchmarkRunner.launch(new OutageSuite(), arguments);
    }

    @Override
    public Integer call() throws IOException {
        return benchmarkRunner.run(Environment.line(), "partitions=" + partitions, this::measure);
    }

    private String measure(BenchmarkContext context) throws IOException {
        try (MeasuredCluster cluster = context.cluster(HEAP_MIB, Map.of());
                ProducerLoad load = new ProducerLoad(
                        cluster, partitions, ProducerSettings.DEFAULT, RECORD_BYTES, Integer.MAX_VALUE)) {
            ProcessCluster brokers = cluster.processes();
            var unused = load.atRate(RECORDS_PER_SECOND, WARM_UP);
            brokers.kill9(AWAY);
            context.report("broker " + AWAY + " is down");
            Duration interval = Duration.ofSeconds(seconds / HEAP_SAMPLES);
            List<Long> heapMib = new ArrayList<>();
            for (int sample = 0; sample < HEAP_SAMPLES; sample++) {
                unused = load.atRate(RECORDS_PER_SECOND, interval);
                heapMib.add(liveHeapBytes(brokers.pid(1)) >> 20);
                context.report("live heap of broker 1 in MiB: " + heapMib);
            }

            double began = context.seconds();
            brokers.start(AWAY);
            context.report("broker " + AWAY + " is ready");
            CatchUpWatcher.await(brokers, load.topic(), TIMEOUT);
            double caughtUp = context.seconds() - began;

            double bytes = (double) HEAP_SAMPLES * interval.toSeconds() * RECORDS_PER_SECOND * RECORD_BYTES;
            double limit = OVERHEAD_MAX.toSeconds() + bytes / CatchUpSettings.DEFAULT.bytesPerSecond();
            context.setStatus(caughtUp <= limit ? BenchmarkContext.Status.PASS : BenchmarkContext.Status.FAIL);
            return String.format(
                    Locale.ROOT,
                    "missed_gb=%.1f caught_up=%.0fs limit=%.0fs heap_mib=%s",
                    bytes / 1e9,
                    caughtUp,
                    limit,
                    heapMib);
        }
    }

    /** Runs a full garbage collection in the process. */
    private static long liveHeapBytes(long pid) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process process = new ProcessBuilder(jcmd, Long.toString(pid), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher total = HISTOGRAM_TOTAL.matcher(output);
        if (!total.find()) {
            throw new IOException(jcmd + " printed no histogram of process " + pid + ": " + output);
        }
        return Long.parseLong(total.group(1));
    }
}

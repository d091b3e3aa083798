package io.flotilla.benchmarks;

import io.flotilla.client.ClientSettings;
import io.flotilla.client.FlotillaClient;
import io.flotilla.runner.WorkDirectory;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the cluster for {@code flotilla bench}. */
final class ClusterOptions {
    @Option(
            names = {"-b", "--bootstrap"},
            paramLabel = "HOST:PORT",
            description = "The cluster to benchmark. It needs at least three brokers and is put under full load."
                    + " By default, three brokers are started on this machine.")
    private @Nullable String bootstrap;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Benchmark the secured cluster of this profile. Its user must be allowed to manage,"
                    + " write and read the topics benchmark-*.")
    private @Nullable String profile;

    @Option(
            names = "--heap",
            paramLabel = "MIB",
            description = "Heap size of each broker that is started; default ${DEFAULT-VALUE}.")
    private int heapMib = 768;

    /** Returns the line that describes where the benchmark runs. */
    String environment() {
        if (profile == null) {
            return bootstrap == null ? Environment.line() : "environment: the cluster at " + bootstrap;
        }
        if (bootstrap != null) {
            throw new IllegalArgumentException("--profile " + profile + " names its brokers; leave out --bootstrap");
        }
        return "environment: the cluster of the profile " + profile;
    }

    /** Starts or connects to the cluster. The caller closes it. */
    MeasuredCluster open(WorkDirectory directory) throws IOException {
        if (profile != null) {
            return new MeasuredCluster(FlotillaClient.connect(ClientSettings.profile(profile)));
        }
        return bootstrap == null
                ? MeasuredCluster.start(directory, heapMib, Map.of())
                : new MeasuredCluster(FlotillaClient.connect(bootstrap));
    }
}

package io.flotilla.benchmarks;

import io.flotilla.cluster.ClusterSettings;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Provides a benchmark with directories and clusters, and reports its progress. The {@link BenchmarkRunner} owns it.
 */
public final class BenchmarkContext {
    /** The result that a verdict line reports. */
    public enum Status {
        PASS,
        FAIL,
        SKIPPED
    }

    private final String environment;
    private final Path parent;
    private final String prefix;
    private final long startNanos = System.nanoTime();
    private @Nullable Path root;
    private Status status = Status.PASS;

    BenchmarkContext(String environment, Path parent, String prefix) {
        this.environment = environment;
        this.parent = parent;
        this.prefix = prefix;
    }

    public String environment() {
        return environment;
    }

    /**
     * Creates a directory whose name starts with {@code name}. A benchmark of a remote cluster never calls this, and so
     * needs no disk.
     */
    public Path newDirectory(String name) throws IOException {
        if (root == null) {
            if (!Files.isDirectory(parent)) { // before Java 17.0.14, the call rejects a symbolic link
                Files.createDirectories(parent);
            }
            root = Files.createTempDirectory(parent, prefix);
        }
        return Files.createTempDirectory(root, name + "-");
    }

    /**
     * Starts three brokers. The caller closes the cluster.
     *
     * @param overrides settings for every broker, named as in its configuration file
     */
    public MeasuredCluster cluster(int heapMib, Map<String, String> overrides) throws IOException {
        Path directory = newDirectory("cluster");
        return new MeasuredCluster(
                ProcessCluster.start(new ClusterSettings(MeasuredCluster.REPLICAS, directory, heapMib, overrides)));
    }

    /** Returns the seconds since the benchmark started. */
    public double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    public void report(String event) {
        System.out.println(String.format(Locale.ROOT, "  [%6.1f s] %s", seconds(), event));
    }

    /** Sets the verdict. By default a benchmark passes unless it throws. */
    public void setStatus(Status verdict) {
        status = verdict;
    }

    Status status() {
        return status;
    }

    /** Returns the parent of all directories that were created, or empty if there is none. */
    Optional<Path> root() {
        return Optional.ofNullable(root);
    }

    void clear() throws IOException {
        if (root != null) {
            DirectoryTree.delete(root);
            root = null;
        }
    }
}

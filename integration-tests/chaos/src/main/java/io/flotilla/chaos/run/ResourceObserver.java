package io.flotilla.chaos.run;

import io.flotilla.chaos.backend.Backend;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.workload.Recorder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records the brokers' resource usage from {@code /proc}. Their heaps are measured only between faults, since the
 * garbage collection pauses a broker.
 */
final class ResourceObserver implements Observer {
    /** Stands in for a value that was not measured. */
    private static final long NOT_MEASURED = -1;

    private final Recorder recorder;
    private final Backend backend;
    private volatile boolean quiet;

    ResourceObserver(Recorder recorder, Backend backend) {
        this.recorder = recorder;
        this.backend = backend;
    }

    /** Sets whether the next polls may trigger a garbage collection. */
    void quiet(boolean now) {
        quiet = now;
    }

    @Override
    public void poll() {
        for (int node : backend.respondingNodes()) {
            backend.pid(node).ifPresent(pid -> read(node, pid));
        }
    }

    private void read(int node, long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"));
                Stream<Path> threads = Files.list(process.resolve("task"))) {
            recorder.write(nanos -> new Event.ResourcesRead(
                    nanos,
                    node,
                    descriptors.count(),
                    threads.count(),
                    quiet ? JvmHeap.afterCollection(pid).orElse(NOT_MEASURED) : NOT_MEASURED,
                    backend.dataDirectory(node).map(ResourceObserver::bytesIn).orElse(NOT_MEASURED)));
        } catch (IOException | UncheckedIOException ended) {
            // The next poll finds the new process.
        }
    }

    private static long bytesIn(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.mapToLong(file -> size(file).orElse(0L)).sum();
        } catch (IOException | UncheckedIOException changedMeanwhile) {
            return NOT_MEASURED;
        }
    }

    private static Optional<Long> size(Path file) {
        try {
            return Files.isRegularFile(file) ? Optional.of(Files.size(file)) : Optional.empty();
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}

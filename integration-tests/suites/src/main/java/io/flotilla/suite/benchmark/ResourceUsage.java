package io.flotilla.suite.benchmark;

import io.flotilla.cluster.Brokers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The resources that broker processes have used since they started, read from Linux's {@code /proc}.
 *
 * @param cpuMillis user and system CPU time
 * @param threads the number of live threads
 * @param residentBytes the resident set size
 * @param writtenBytes the bytes that they have caused to be written to a disk
 */
public record ResourceUsage(long cpuMillis, int threads, long residentBytes, long openFiles, long writtenBytes) {
    /** Linux reports CPU time in hundredths of a second on every architecture that Java supports. */
    private static final long MILLIS_PER_TICK = 10;

    /** Zero-based index among the fields of {@code /proc/<pid>/stat} that follow the command name. */
    private static final int USER_TICKS = 11;

    private static final int KERNEL_TICKS = 12;

    /** Returns the sum over all brokers, which must be running. */
    public static ResourceUsage of(Brokers brokers) throws IOException {
        ResourceUsage sum = new ResourceUsage(0, 0, 0, 0, 0);
        for (int id : brokers.brokerIds()) {
            sum = sum.plus(of(brokers.pid(id)));
        }
        return sum;
    }

    public static ResourceUsage of(long pid) throws IOException {
        Path process = Path.of("/proc", Long.toString(pid));
        String stat = Files.readString(process.resolve("stat"));
        List<String> fields = List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "));
        long ticks = Long.parseLong(fields.get(USER_TICKS)) + Long.parseLong(fields.get(KERNEL_TICKS));
        int threads = (int) sumOf(process.resolve("status"), "Threads:");
        try (Stream<Path> files = Files.list(process.resolve("fd"))) {
            long residentBytes = sumOf(process.resolve("status"), "VmRSS:") << 10;
            Path io = process.resolve("io");
            // The first name is part of the second.
            long writtenBytes = sumOf(io, "write_bytes:") - sumOf(io, "cancelled_write_bytes:");
            return new ResourceUsage(ticks * MILLIS_PER_TICK, threads, residentBytes, files.count(), writtenBytes);
        }
    }

    /** Sums the values of the lines in a file that contain {@code name}. */
    private static long sumOf(Path file, String name) throws IOException {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> line.contains(name))
                    .mapToLong(line -> Long.parseLong(line.split("\\s+")[1]))
                    .sum();
        } catch (NoSuchFileException ended) {
            return 0;
        }
    }

    private ResourceUsage plus(ResourceUsage other) {
        return new ResourceUsage(
                cpuMillis + other.cpuMillis,
                threads + other.threads,
                residentBytes + other.residentBytes,
                openFiles + other.openFiles,
                writtenBytes + other.writtenBytes);
    }

    /**
     * Returns the CPU time and written bytes since an earlier sample, with the current values of the other fields.
     */
    public ResourceUsage since(ResourceUsage earlier) {
        return new ResourceUsage(
                cpuMillis - earlier.cpuMillis, threads, residentBytes, openFiles, writtenBytes - earlier.writtenBytes);
    }

    /** Returns the average number of busy cores if this CPU time was used during {@code time}. */
    public double cores(Duration time) {
        return (double) cpuMillis / time.toMillis();
    }
}

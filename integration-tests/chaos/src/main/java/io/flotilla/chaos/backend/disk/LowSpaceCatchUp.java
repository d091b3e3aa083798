package io.flotilla.chaos.backend.disk;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.MetricsPage;
import io.flotilla.chaos.fault.RepeatingTask;
import io.flotilla.chaos.fault.operator.OperatorAction;
import io.flotilla.chaos.fault.operator.ScratchTopic;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * N36: a broker returns after all records of its largest replica were deleted and the leader has purged the newer entries. That
 * replica fills 80 % of the space above the reserve. The broker must fetch the new segments without using the reserve.
 */
record LowSpaceCatchUp(FaultContext context, Disks disks) implements OperatorAction {
    private static final long MIB = 1 << 20;

    /** A leader purges its log in steps, so it can keep up to this much more than its setting. */
    private static final long PURGE_LAG_BYTES = 64 * MIB;

    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(10);

    @Override
    public String perform(List<Integer> brokers, ScratchTopic topic) throws IOException {
        context.requireMinority(brokers, false);
        int broker = brokers.get(0);
        long reserveBytes = setting(broker, "disk.reserve.bytes", 256 * MIB);
        long missedBytes = setting(broker, "raft.log.kept.bytes.max", 64 * MIB) + PURGE_LAG_BYTES;

        topic.appendBytes(missedBytes * 3 / 2);
        topic.awaitReplicated(context.cluster().bootstrap());
        Path replica = topic.directory(broker);
        context.cluster().stop(broker);
        topic.trim();
        topic.appendBytes(missedBytes);

        long storedBytes = sizeOf(replica);
        long spareBytes = storedBytes / 4;
        LoopDisk disk = disks.of(broker);
        File volume = disk.mountPoint().toFile();
        AtomicLong usedReserveBytes = new AtomicLong();
        // The workloads' followers may use the reserve, so only what this replica's growth explains is counted.
        Runnable sample = () -> usedReserveBytes.accumulateAndGet(
                Math.min(reserveBytes - volume.getUsableSpace(), sizeOf(replica) - storedBytes - spareBytes),
                Math::max);
        try (RepeatingTask sampling = RepeatingTask.start(sample, SAMPLE_INTERVAL)) {
            long superuserBytes = disk.freeBytes() - volume.getUsableSpace();
            disk.fillUpTo(superuserBytes + reserveBytes + spareBytes);
            context.start(brokers);
            topic.awaitReplicated(context.cluster().bootstrap());
        } catch (IllegalStateException notCaughtUp) {
            if (usedReserveBytes.get() <= MIB) { // otherwise the cause is reported below
                throw notCaughtUp;
            }
        } finally {
            disk.releaseSpace();
        }
        if (usedReserveBytes.get() > MIB) {
            throw new FaultException("the catch-up of broker " + broker + " used " + usedReserveBytes.get() / MIB
                    + " MiB of its reserve of " + reserveBytes / MIB + " MiB");
        }
        long fetchedBytes = fetchedBytes(broker);
        if (fetchedBytes <= spareBytes) {
            throw new FaultException("broker " + broker + " caught up by fetching only " + fetchedBytes + " bytes");
        }
        return "broker " + broker + " fetched " + fetchedBytes / MIB + " MiB with " + storedBytes / MIB
                + " MiB of deleted records and " + spareBytes / MIB + " MiB free above its reserve";
    }

    private long fetchedBytes(int broker) throws IOException {
        return MetricsPage.read(context.cluster().httpAddress(broker), context.readyTimeout())
                .lines()
                .filter(line -> line.startsWith("flotilla_replica_fetched_bytes_total"))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private long setting(int broker, String name, long defaultValue) throws IOException {
        Properties settings = new Properties();
        try (Reader file = Files.newBufferedReader(context.cluster().configFile(broker))) {
            settings.load(file);
        }
        return Long.parseLong(settings.getProperty(name, Long.toString(defaultValue)));
    }

    private static long sizeOf(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

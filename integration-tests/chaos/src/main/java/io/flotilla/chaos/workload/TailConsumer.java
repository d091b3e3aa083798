package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.AdminPort;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.OutOfRange;
import io.flotilla.chaos.port.ReaderPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * A consumer that follows the end of its partitions, and optionally seeks to random offsets.
 *
 * <p>Threading: one thread runs the steps.
 */
final class TailConsumer implements ClientThreads.Step {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final long PAUSE_MILLIS = 200;

    /** A seeking consumer always has records to reread, so it is throttled to leave CPU for the others. */
    private static final long SEEKING_PAUSE_MILLIS = 50;

    private final ReaderPort port;
    private final AdminPort admin;
    private final List<PartitionName> partitions;
    private final ConsumerRecorder consumerRecorder;
    private final Recorder recorder;
    private final OptionalInt seekEvery;
    private final SplittableRandom random;
    private boolean assigned;

    /** @param seekEvery the average number of polls between seeks; empty for a consumer that does not seek */
    TailConsumer(
            Recorder recorder,
            ValueCodec valueCodec,
            ReaderPort port,
            AdminPort admin,
            List<PartitionName> partitions,
            OptionalInt seekEvery,
            SplittableRandom random) {
        this.recorder = recorder;
        this.port = port;
        this.admin = admin;
        this.partitions = List.copyOf(partitions);
        this.consumerRecorder = new ConsumerRecorder(recorder, valueCodec);
        this.seekEvery = seekEvery;
        this.random = random;
    }

    int consumer() {
        return consumerRecorder.consumer();
    }

    @Override
    public void run() throws InterruptedException {
        if (!assigned) {
            assign();
            return;
        }
        if (seekEvery.isPresent() && random.nextInt(seekEvery.getAsInt()) == 0) {
            seekRandomly();
        }
        long startNanos = recorder.nanos();
        try {
            consumerRecorder.polled(startNanos, port.poll(POLL));
        } catch (OutOfRange outside) {
            returnToRange();
        }
        if (!port.takeError().isEmpty()) {
            recorder.count("poll fail", 1);
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        if (seekEvery.isPresent()) {
            TimeUnit.MILLISECONDS.sleep(SEEKING_PAUSE_MILLIS);
        }
    }

    private void assign() throws InterruptedException {
        Map<PartitionName, Long> ends = new HashMap<>();
        for (PartitionName partition : partitions) {
            CallResult<Long> end = admin.logEnd(partition);
            if (!end.isOk()) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                return;
            }
            ends.put(partition, end.get());
        }
        port.assign(ends);
        ends.forEach(consumerRecorder::set);
        assigned = true;
    }

    private void seekRandomly() {
        PartitionName partition = partitions.get(random.nextInt(partitions.size()));
        CallResult<Long> start = admin.logStart(partition);
        CallResult<Long> end = start.isOk() ? admin.logEnd(partition) : start;
        if (end.isOk() && start.get() <= end.get()) {
            seek(partition, start.get() + random.nextLong(end.get() - start.get() + 1));
        }
    }

    private void seek(PartitionName partition, long offset) {
        port.seek(partition, offset);
        consumerRecorder.set(partition, offset);
    }

    /** The error does not name the partition, so all are checked. */
    private void returnToRange() {
        for (PartitionName partition : partitions) {
            CallResult<Long> start = admin.logStart(partition);
            CallResult<Long> end = start.isOk() ? admin.logEnd(partition) : start;
            if (end.isOk()) {
                long position = consumerRecorder.positions().getOrDefault(partition, 0L);
                long inside = Math.max(start.get(), Math.min(end.get(), position));
                if (inside != position) {
                    seek(partition, inside);
                }
            }
        }
    }
}

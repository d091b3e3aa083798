package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.OutOfRange;
import io.flotilla.chaos.port.ReaderPort;
import io.flotilla.chaos.port.ReceivedRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads partitions from the start with a new consumer during a run, so that the checker sees what their leaders serve
 * now.
 */
public final class FullScan {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int POLL_RECORDS = 2_000;
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);

    private FullScan() {}

    /**
     * Reads partitions from offset 0 to where they end now.
     *
     * @throws IllegalStateException if a call fails, or no record comes for a minute
     */
    public static void all(WorkloadContext context, List<PartitionName> partitions) {
        try (ClientPort client = context.connect();
                ReaderPort reader = client.reader(POLL_RECORDS)) {
            ConsumerRecorder consumerRecorder = new ConsumerRecorder(context.recorder(), context.values());
            Map<PartitionName, Long> ends = new HashMap<>();
            for (PartitionName partition : partitions) {
                ends.put(partition, client.admin().logEnd(partition).get());
                consumerRecorder.set(partition, 0);
            }
            reader.assign(consumerRecorder.positions());
            long heardNanos = context.recorder().nanos();
            while (ends.entrySet().stream()
                    .anyMatch(end -> consumerRecorder.positions().getOrDefault(end.getKey(), 0L) < end.getValue())) {
                long startNanos = context.recorder().nanos();
                List<ReceivedRecord> received = reader.poll(POLL);
                consumerRecorder.polled(startNanos, received);
                // Records that were sent since are no progress: a partition that is stuck would never be noticed.
                if (received.stream().anyMatch(one -> one.offset() < ends.getOrDefault(one.partition(), 0L))) {
                    heardNanos = startNanos;
                }
                String error = reader.takeError();
                if (!error.isEmpty() || startNanos - heardNanos > SILENCE_MAX.toNanos()) {
                    throw new IllegalStateException("reading reached " + consumerRecorder.positions() + " of " + ends
                            + ": " + (error.isEmpty() ? "no record for " + SILENCE_MAX.toSeconds() + " s" : error));
                }
            }
        } catch (OutOfRange gone) {
            throw new IllegalStateException("records cannot be read again: " + gone.getMessage(), gone);
        }
    }
}

package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.ProducerOptions;
import io.flotilla.chaos.port.ProducerPort;
import io.flotilla.protocol.record.Compression;
import java.time.Duration;
import java.util.List;

/** Appends many uncompressed bytes to one partition as fast as it accepts them, and records each send. */
public final class BulkProducer {
    private static final int VALUE_BYTES = 60 << 10;
    private static final int UNANSWERED_MAX = 64;
    private static final int IN_FLIGHT_MAX = 5;
    private static final int BATCH_BYTES = 256 << 10;
    private static final Duration LINGER = Duration.ofMillis(5);
    private static final String ACKNOWLEDGED = "send ok";

    private BulkProducer() {}

    /**
     * Returns once at least so many bytes are acknowledged. If others send meanwhile, a failed record may
     * show only in the history.
     *
     * @throws IllegalStateException if a record is not acknowledged
     */
    public static void append(WorkloadContext context, PartitionName partition, long bytes) {
        long records = (bytes + VALUE_BYTES - 1) / VALUE_BYTES;
        Recorder recorder = context.recorder();
        long before = recorder.count(ACKNOWLEDGED);
        Duration timeout = context.settings().deliveryTimeout();
        var options = new ProducerOptions(true, IN_FLIGHT_MAX, BATCH_BYTES, LINGER, Compression.NONE, timeout);
        var sending = new SendSettings(Double.MAX_VALUE, 1, WorkloadSettings.KEYS, VALUE_BYTES, UNANSWERED_MAX);
        try (ClientPort client = context.connect();
                ProducerPort port = client.producer(options)) {
            new ProducerClient(
                            recorder,
                            context.values(),
                            port,
                            List.of(partition),
                            sending,
                            context.random("flood-" + before))
                    .sendBulk(records, timeout);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
        long acknowledged = recorder.count(ACKNOWLEDGED) - before;
        if (acknowledged < records) {
            throw new IllegalStateException(partition + " has acknowledged only " + acknowledged + " of " + records
                    + " records; the history shows what happened to the others");
        }
    }
}

package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.ProducerOptions;
import io.flotilla.chaos.port.ProducerPort;
import io.flotilla.protocol.record.Compression;
import java.time.Duration;
import java.util.List;

/**
 * A producer that sends on a scenario's request, to fill segments or to show that partitions accept records.
 *
 * <p>Threading: confined to the thread that injects faults.
 */
public final class BurstProducer implements AutoCloseable {
    private static final int IN_FLIGHT = 5;
    private static final int BATCH_BYTES = 16 << 10;
    private static final Duration LINGER = Duration.ofMillis(2);

    private final WorkloadContext context;
    private final ClientPort client;
    private final ProducerPort port;
    private final SendSettings sizes;

    /** @param payloadBytes of every record, which is stored uncompressed */
    public BurstProducer(WorkloadContext context, int payloadBytes) {
        this.context = context;
        client = context.connect();
        port = client.producer(new ProducerOptions(
                true,
                IN_FLIGHT,
                BATCH_BYTES,
                LINGER,
                Compression.NONE,
                context.settings().deliveryTimeout()));
        sizes = new SendSettings(1, 1, WorkloadSettings.KEYS, payloadBytes, WorkloadSettings.IN_FLIGHT_MAX);
    }

    /** Sends so many records to each partition, and waits for the responses, which the history gets. */
    public void send(List<PartitionName> partitions, int recordsEach) {
        try {
            new ProducerClient(context.recorder(), context.values(), port, partitions, sizes, context.random("bursts"))
                    .sendBulk(recordsEach, context.settings().deliveryTimeout());
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        port.close();
        client.close();
    }
}

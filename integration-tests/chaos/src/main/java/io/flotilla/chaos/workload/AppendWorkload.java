package io.flotilla.chaos.workload;

import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.ProducerOptions;
import io.flotilla.chaos.port.ProducerPort;
import io.flotilla.protocol.record.Compression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Producers that append to all partitions of a topic, each with a different codec. In W1 they do not ask for
 * idempotence and have one large batch in flight; Flotilla's own producers are idempotent anyway, and the history
 * records that. In W2 they are idempotent and have five small batches in flight.
 */
public final class AppendWorkload implements Workload {
    private static final List<Compression> CODECS = List.of(Compression.values());
    private static final int IN_FLIGHT_MAX = 5;
    private static final int SMALL_BATCH_BYTES = 16 << 10;
    private static final int LARGE_BATCH_BYTES = 1 << 20;
    private static final Duration SMALL_LINGER = Duration.ofMillis(2);
    private static final Duration LARGE_LINGER = Duration.ofMillis(20);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(25);

    private final String name;
    private final List<ClientPort> clients = new ArrayList<>();
    private final List<ProducerPort> producers = new ArrayList<>();
    private final List<ClientThreads.ClientThread> threads = new ArrayList<>();

    private AppendWorkload(String name) {
        this.name = name;
    }

    /** W1. */
    public static AppendWorkload plain(WorkloadContext context, Topic topic, double share) {
        return new AppendWorkload("W1").begin(context, topic, context.settings().sending(share), false);
    }

    /** W2. */
    public static AppendWorkload idempotent(WorkloadContext context, Topic topic, double share) {
        return new AppendWorkload("W2").begin(context, topic, context.settings().sending(share), true);
    }

    /** As W2, for a workload of another name. */
    static AppendWorkload named(WorkloadContext context, String name, Topic topic, double share) {
        return new AppendWorkload(name).begin(context, topic, context.settings().sending(share), true);
    }

    /** Starts idempotent producers with settings of the caller's. */
    static AppendWorkload named(WorkloadContext context, String name, Topic topic, SendSettings settings) {
        return new AppendWorkload(name).begin(context, topic, settings, true);
    }

    private AppendWorkload begin(WorkloadContext context, Topic topic, SendSettings settings, boolean idempotent) {
        for (int i = 0; i < context.settings().producers(); i++) {
            ClientPort client = context.connect();
            clients.add(client);
            ProducerPort port = client.producer(new ProducerOptions(
                    idempotent,
                    idempotent ? IN_FLIGHT_MAX : 1,
                    idempotent ? SMALL_BATCH_BYTES : LARGE_BATCH_BYTES,
                    idempotent ? SMALL_LINGER : LARGE_LINGER,
                    CODECS.get((clients.size() + (idempotent ? 2 : 0)) % CODECS.size()),
                    context.settings().deliveryTimeout()));
            producers.add(port);
            String thread = name + "-" + i;
            threads.add(context.threads()
                    .start(
                            thread,
                            0,
                            new ProducerClient(
                                    context.recorder(),
                                    context.values(),
                                    port,
                                    topic.partitionNames(),
                                    settings,
                                    context.random(thread))));
        }
        return this;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void stop() {
        threads.forEach(ClientThreads.ClientThread::end);
        threads.forEach(ClientThreads.ClientThread::await);
        producers.forEach(producer -> producer.close(END_TIMEOUT));
    }

    @Override
    public void close() {
        producers.forEach(ProducerPort::close);
        clients.forEach(ClientPort::close);
    }
}

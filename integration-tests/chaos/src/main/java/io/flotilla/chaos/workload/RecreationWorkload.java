package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.ProducerOptions;
import io.flotilla.chaos.port.ProducerPort;
import io.flotilla.chaos.port.ReceivedRecord;
import io.flotilla.chaos.port.RecreationPort;
import io.flotilla.chaos.workload.TopicRecreator.Incarnation;
import io.flotilla.chaos.workload.TopicRecreator.Role;
import io.flotilla.protocol.record.Compression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * W10: a topic of one partition is deleted and created again every few seconds, while an idempotent producer, one that
 * is not idempotent, and a group member use it. These clients are never restarted or notified.
 */
public final class RecreationWorkload implements Workload {
    private static final PartitionName PARTITION = new PartitionName("recreated", 0);
    private static final SendSettings SENDS = new SendSettings(20, 5, WorkloadSettings.KEYS, 4 << 10, 200);
    private static final int IN_FLIGHT_MAX = 5;
    private static final int BATCH_BYTES = 1 << 10;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(25);

    private final WorkloadContext context;
    private final TopicRecreator recreator;
    private final List<ClientPort> clients = new ArrayList<>();
    private final List<ProducerPort> producers = new ArrayList<>();
    private final List<ClientThreads.ClientThread> threads = new ArrayList<>();

    private RecreationWorkload(WorkloadContext context, int replicas) {
        this.context = context;
        this.recreator = new TopicRecreator(context, connect(), PARTITION, replicas);
    }

    /**
     * Creates the topic and starts the clients.
     *
     * @throws IllegalStateException if the topic cannot be created
     */
    public static RecreationWorkload start(WorkloadContext context, int replicas) {
        RecreationWorkload workload = new RecreationWorkload(context, replicas);
        try {
            workload.recreator.createFirst();
            workload.startProducer(Role.IDEMPOTENT_PRODUCER);
            workload.startProducer(Role.PLAIN_PRODUCER);
            workload.startConsumer();
            workload.threads.add(context.threads().start("W10-admin", 0, workload.recreator));
            return workload;
        } catch (RuntimeException failure) {
            workload.close();
            throw failure;
        }
    }

    private ClientPort connect() {
        ClientPort client = context.connect();
        clients.add(client);
        return client;
    }

    private void startProducer(Role role) {
        ProducerPort port = connect()
                .producer(new ProducerOptions(
                        role == Role.IDEMPOTENT_PRODUCER,
                        IN_FLIGHT_MAX,
                        BATCH_BYTES,
                        Duration.ZERO,
                        Compression.NONE,
                        context.settings().deliveryTimeout()));
        producers.add(port);
        String name = "W10-producer-" + producers.size();
        var observed = new ObservedProducer(port, role, recreator.current());
        var client = new ProducerClient(
                context.recorder(), context.values(), observed, List.of(PARTITION), SENDS, context.random(name));
        threads.add(context.threads().start(name, 0, () -> {
            // Read before the step records its sends, so that the history also has them after the creation.
            observed.incarnation = recreator.current();
            client.run();
        }));
    }

    private void startConsumer() {
        RecreationPort.Subscriber subscriber =
                connect().recreation().orElseThrow().subscribe(PARTITION.topic(), PARTITION.topic());
        var polls = new ConsumerRecorder(context.recorder(), context.values());
        threads.add(context.threads().start("W10-consumer", polls.consumer(), () -> {
            long startNanos = context.recorder().nanos();
            List<ReceivedRecord> records = subscriber.poll(POLL);
            polls.polled(startNanos, records);
            records.forEach(recreator.current()::polled);
        }));
    }

    @Override
    public String name() {
        return "W10";
    }

    @Override
    public void stop() {
        recreator.finish();
        threads.forEach(ClientThreads.ClientThread::end);
        threads.forEach(ClientThreads.ClientThread::await);
        producers.forEach(producer -> producer.close(END_TIMEOUT));
    }

    @Override
    public void close() {
        threads.forEach(ClientThreads.ClientThread::end);
        clients.forEach(ClientPort::close);
    }

    /** Reports a producer's values and acknowledgments to the incarnation in which they were sent. */
    private static final class ObservedProducer implements ProducerPort {
        private final ProducerPort port;
        private final Role role;
        private Incarnation incarnation;

        ObservedProducer(ProducerPort port, Role role, Incarnation incarnation) {
            this.port = port;
            this.role = role;
            this.incarnation = incarnation;
        }

        @Override
        public CompletableFuture<CallResult<Long>> send(PartitionName partition, byte[] key, byte[] value) {
            Incarnation sentIn = incarnation;
            sentIn.sending(value);
            return port.send(partition, key, value).thenApply(result -> {
                if (result.isOk()) {
                    sentIn.usedBy(role);
                }
                return result;
            });
        }

        @Override
        public CompletableFuture<CallResult<Long>> sendTombstone(PartitionName partition, byte[] key, byte[] id) {
            return port.sendTombstone(partition, key, id);
        }

        @Override
        public boolean isIdempotent() {
            return port.isIdempotent();
        }

        @Override
        public void close(Duration timeout) {
            port.close(timeout);
        }
    }
}

package io.flotilla.chaos.workload.conditional;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.ConditionalPort;
import io.flotilla.chaos.workload.ClientThreads;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * W11: clients race with conditional appends for the end of each partition of a topic. A client has one writer for each partition, so it
 * also has several appends in flight.
 */
public final class ConditionalWorkload implements Workload {
    private static final int CLIENTS = 3;
    private static final double NANOS_PER_SECOND = 1e9;

    private final List<ClientPort> clients = new ArrayList<>();
    private final List<ClientThreads.ClientThread> threads = new ArrayList<>();

    private ConditionalWorkload() {}

    /**
     * Starts the writers.
     *
     * @param topic empty, and without other writers
     * @param share of the run's records per second; the records of refused appends do not count
     */
    public static ConditionalWorkload start(WorkloadContext context, Topic topic, double share) {
        double recordsPerSecond = context.settings().recordsPerSecond() * share;
        if (!(recordsPerSecond > 0)) {
            throw new IllegalArgumentException("rate " + recordsPerSecond + " is not above 0");
        }
        double recordsPerRound = topic.partitions() * (1 + RacingWriter.RECORDS_MAX) / 2.0;
        Duration round = Duration.ofNanos((long) Math.ceil(NANOS_PER_SECOND * recordsPerRound / recordsPerSecond));
        var workload = new ConditionalWorkload();
        for (int number = 0; number < CLIENTS; number++) {
            ClientPort client = context.connect();
            workload.clients.add(client);
            ConditionalPort port = client.conditional()
                    .orElseThrow(() -> new IllegalStateException("W11 needs a client with conditional appends"));
            for (PartitionName partition : topic.partitionNames()) {
                String name = "W11-" + number + "-" + partition.partition();
                var writer = new RacingWriter(context, port, partition, round, context.random(name));
                workload.threads.add(context.threads().start(name, 0, writer));
            }
        }
        return workload;
    }

    @Override
    public String name() {
        return "W11";
    }

    @Override
    public void stop() {
        threads.forEach(ClientThreads.ClientThread::end);
        threads.forEach(ClientThreads.ClientThread::await);
    }

    @Override
    public void close() {
        threads.forEach(ClientThreads.ClientThread::end);
        clients.forEach(ClientPort::close);
    }
}

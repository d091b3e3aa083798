package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.AdminPort;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.ReaderPort;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Consumers that follow the end of the partitions, one that seeks at random, and clients that read every partition's
 * bounds.
 */
public final class ReadWorkload implements Workload {
    private static final int TAIL_READERS = 2;
    private static final int TAIL_POLL_RECORDS = 500;
    private static final int WANDERING_POLL_RECORDS = 100;
    private static final int SEEK_EVERY_POLLS = 20;
    private static final int BOUND_CLIENTS = 3;
    private static final double MILLIS_PER_SECOND = 1_000;

    private final List<ClientPort> clients = new ArrayList<>();
    private final List<ReaderPort> readers = new ArrayList<>();
    private final List<ClientThreads.ClientThread> threads = new ArrayList<>();

    private ReadWorkload() {}

    /** @param bounded further partitions whose bounds are read, but not their records */
    public static ReadWorkload start(
            WorkloadContext context, List<PartitionName> partitions, List<PartitionName> bounded) {
        ReadWorkload workload = new ReadWorkload();
        for (int i = 0; i < TAIL_READERS; i++) {
            workload.follow(context, "tail-" + i, partitions, TAIL_POLL_RECORDS, OptionalInt.empty());
        }
        workload.follow(context, "wander", partitions, WANDERING_POLL_RECORDS, OptionalInt.of(SEEK_EVERY_POLLS));
        List<AdminPort> admins = new ArrayList<>();
        for (int i = 0; i < BOUND_CLIENTS; i++) {
            ClientPort client = context.connect();
            workload.clients.add(client);
            admins.add(client.admin());
        }
        List<PartitionName> asked = new ArrayList<>(partitions);
        asked.addAll(bounded);
        double perSecond =
                MILLIS_PER_SECOND / context.settings().boundInterval().toMillis();
        for (PartitionName partition : asked) {
            int process = context.recorder().nextProcess();
            workload.threads.add(context.threads()
                    .start(
                            "bounds-" + partition,
                            process,
                            new BoundsReader(context.recorder(), admins, partition, process, perSecond)));
        }
        return workload;
    }

    /** Starts one consumer at the tail and nothing else, which costs little. */
    public static ReadWorkload tail(WorkloadContext context, List<PartitionName> partitions) {
        ReadWorkload workload = new ReadWorkload();
        workload.follow(context, "tail", partitions, TAIL_POLL_RECORDS, OptionalInt.empty());
        return workload;
    }

    /** Starts one consumer that seeks to random offsets, and nothing else. */
    static ReadWorkload seeking(
            WorkloadContext context, String name, List<PartitionName> partitions, int seekEveryPolls) {
        ReadWorkload workload = new ReadWorkload();
        workload.follow(context, name, partitions, TAIL_POLL_RECORDS, OptionalInt.of(seekEveryPolls));
        return workload;
    }

    private void follow(
            WorkloadContext context,
            String name,
            List<PartitionName> partitions,
            int pollRecords,
            OptionalInt seekEvery) {
        ClientPort client = context.connect();
        clients.add(client);
        ReaderPort reader = client.reader(pollRecords);
        readers.add(reader);
        TailConsumer tailConsumer = new TailConsumer(
                context.recorder(),
                context.values(),
                reader,
                client.admin(),
                partitions,
                seekEvery,
                context.random(name));
        threads.add(context.threads().start(name, tailConsumer.consumer(), tailConsumer));
    }

    @Override
    public String name() {
        return "reads";
    }

    @Override
    public void stop() {
        threads.forEach(ClientThreads.ClientThread::end);
        threads.forEach(ClientThreads.ClientThread::await);
        readers.forEach(ReaderPort::close);
    }

    @Override
    public void close() {
        clients.forEach(ClientPort::close);
    }
}

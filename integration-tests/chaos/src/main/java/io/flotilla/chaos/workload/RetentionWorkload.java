package io.flotilla.chaos.workload;

import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.port.AdminPort;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.OutOfRange;
import io.flotilla.chaos.port.ReaderPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * W6: producers on a topic with tiny segments and short retention, consumers that seek around the moving log start
 * offset, and a client that trims.
 */
public final class RetentionWorkload implements Workload {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLL_RECORDS = 20;
    private static final long PAUSE_MILLIS = 100;
    private static final int SEEK_EVERY_POLLS = 10;
    private static final double TRIMS_PER_SECOND = 0.2;

    private final Recorder recorder;
    private final AppendWorkload writing;
    private final List<ClientPort> clients = new ArrayList<>();
    private final List<ClientThreads.ClientThread> threads = new ArrayList<>();

    private RetentionWorkload(Recorder recorder, AppendWorkload writing) {
        this.recorder = recorder;
        this.writing = writing;
    }

    /** @param share of the records per second that its producers send */
    public static RetentionWorkload start(WorkloadContext context, Topic topic, double share) {
        RetentionWorkload workload =
                new RetentionWorkload(context.recorder(), AppendWorkload.named(context, "W6", topic, share));
        for (PartitionName partition : topic.partitionNames()) {
            ClientPort client = context.connect();
            workload.clients.add(client);
            String name = "W6-" + partition;
            LogStartReader reading = workload
            .new LogStartReader(
                    new ConsumerRecorder(context.recorder(), context.values()),
                    client,
                    partition,
                    context.random(name));
            workload.threads.add(context.threads().start(name, reading.consumerRecorder.consumer(), reading));
        }
        ClientPort client = context.connect();
        workload.clients.add(client);
        int process = context.recorder().nextProcess();
        Trimmer trimmer =
                workload.new Trimmer(client.admin(), topic.partitionNames(), process, context.random("W6-trims"));
        workload.threads.add(context.threads().start("W6-trims", process, trimmer));
        return workload;
    }

    /** Reads a single partition, because an out-of-range error does not name the partition. */
    private final class LogStartReader implements ClientThreads.Step {
        private final ConsumerRecorder consumerRecorder;
        private final ReaderPort port;
        private final AdminPort admin;
        private final PartitionName partition;
        private final SplittableRandom random;
        private boolean assigned;

        LogStartReader(
                ConsumerRecorder consumerRecorder,
                ClientPort client,
                PartitionName partition,
                SplittableRandom random) {
            this.consumerRecorder = consumerRecorder;
            this.port = client.reader(POLL_RECORDS);
            this.admin = client.admin();
            this.partition = partition;
            this.random = random;
        }

        @Override
        public void run() throws InterruptedException {
            if (!assigned || random.nextInt(SEEK_EVERY_POLLS) == 0) {
                seekNearStart();
            }
            if (assigned) {
                long startNanos = recorder.nanos();
                try {
                    consumerRecorder.polled(startNanos, port.poll(POLL));
                } catch (OutOfRange outside) {
                    recorder.count("out of range", 1);
                    go(outside.logStart());
                }
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }

        private void seekNearStart() {
            CallResult<Long> start = admin.logStart(partition);
            if (start.isOk()) {
                go(Math.max(0, start.get() - 1 + random.nextInt(3)));
            }
        }

        private void go(long offset) {
            if (assigned) {
                port.seek(partition, offset);
            } else {
                port.assign(Map.of(partition, offset));
                assigned = true;
            }
            consumerRecorder.set(partition, offset);
        }
    }

    private final class Trimmer implements ClientThreads.Step {
        private final AdminPort admin;
        private final List<PartitionName> partitions;
        private final int process;
        private final SplittableRandom random;
        private final RateLimiter rateLimiter = new RateLimiter(TRIMS_PER_SECOND);

        Trimmer(AdminPort admin, List<PartitionName> partitions, int process, SplittableRandom random) {
            this.admin = admin;
            this.partitions = partitions;
            this.process = process;
            this.random = random;
        }

        @Override
        public void run() {
            if (!rateLimiter.awaitDue()) {
                return;
            }
            rateLimiter.done(1);
            PartitionName partition = partitions.get(random.nextInt(partitions.size()));
            CallResult<Long> start = admin.logStart(partition);
            CallResult<Long> end = start.isOk() ? admin.logEnd(partition) : start;
            if (!end.isOk() || end.get() <= start.get()) {
                return;
            }
            long offset = start.get() + random.nextLong(end.get() - start.get());
            long op = recorder.nextOp();
            recorder.write(nanos -> new Event.TrimInvoked(nanos, op, process, partition, offset));
            CallResult<Long> callResult = admin.trim(partition, offset);
            recorder.write(
                    nanos -> new Event.TrimCompleted(nanos, op, process, callResult.outcome(), callResult.error()));
            recorder.count("trim", callResult.outcome());
        }
    }

    @Override
    public String name() {
        return "W6";
    }

    @Override
    public void stop() {
        writing.stop();
        threads.forEach(ClientThreads.ClientThread::end);
        threads.forEach(ClientThreads.ClientThread::await);
    }

    @Override
    public void close() {
        clients.forEach(ClientPort::close);
        writing.close();
    }
}

package io.flotilla.suite.failover;

import io.flotilla.chaos.check.CheckReport;
import io.flotilla.chaos.check.Checker;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.Outcome;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.RunClock;
import io.flotilla.chaos.port.grpc.GrpcClientFactory;
import io.flotilla.chaos.run.LeaderReads;
import io.flotilla.chaos.workload.ClientThreads;
import io.flotilla.chaos.workload.Recorder;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.ValueCodec;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.RecordMetadata;
import io.flotilla.client.TopicPartition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Records sends and faults as a chaos history, and runs the chaos checker on it. The harness's observers are not used,
 * because they would add load to the brokers being measured.
 *
 * <p>Threading: thread-safe.
 */
final class FailoverHistory implements AutoCloseable {
    private static final int PAYLOAD_BYTES = 256;
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    private final Path directory;
    private final Topic topic;
    private final long seed;
    private final ValueCodec valueCodec;
    private final Recorder recorder;

    /** Starts a history in an empty directory. The writer of partition n is process and producer n + 1. */
    FailoverHistory(Path directory, Topic topic, long seed) {
        this.directory = directory;
        this.topic = topic;
        this.seed = seed;
        this.valueCodec = new ValueCodec(seed);
        this.recorder = Recorder.open(directory, "run", new RunClock());
        recorder.write(nanos -> new Event.RunStarted(
                nanos, Event.RunStarted.FORMAT, seed, "failover", topic.replicas(), new TreeMap<>()));
        recorder.write(nanos ->
                new Event.TopicUsed(nanos, topic.name(), topic.partitions(), topic.replicas(), new TreeMap<>()));
        for (PartitionName place : topic.partitionNames()) {
            int writer = place.partition() + 1;
            recorder.write(nanos -> new Event.ProducerOpened(nanos, writer, writer, true));
        }
    }

    /** Sends a partition's next value. Its outcome is recorded before the returned future completes. */
    CompletableFuture<RecordMetadata> send(Producer producer, TopicPartition partition, long sequence) {
        int writer = partition.partition() + 1;
        long op = sequence + 1;
        PartitionName place = new PartitionName(partition.topic(), partition.partition());
        byte[] key = ValueCodec.key(writer);
        byte[] value = valueCodec.value(writer, sequence, key, PAYLOAD_BYTES, new SplittableRandom(sequence));
        recorder.write(nanos -> new Event.SendInvoked(nanos, op, writer, place, writer, sequence, value.length));
        return producer.send(ProducerRecord.of(partition, key, value))
                .whenComplete((stored, failure) -> recorder.write(nanos -> failure == null
                        ? new Event.SendCompleted(nanos, op, writer, Outcome.OK, stored.offset(), "")
                        : new Event.SendCompleted(nanos, op, writer, Outcome.INFO, -1, failure.toString())));
    }

    /** Records that a trial's fault is {@code armed}, {@code verified} or {@code disarmed}. */
    void recordFault(int trial, LeaderFault leaderFault, String phase, int victim) {
        recorder.write(nanos -> new Event.FaultStep(
                nanos, trial, "leader-" + leaderFault, phase, List.of(victim), new TreeMap<>(), ""));
    }

    /**
     * Reads everything back, ends the history and checks it. All writers must have stopped.
     *
     * @param problems receives a message for everything that could not be read
     */
    CheckReport check(String bootstrap, long acknowledgedMin, List<String> problems) {
        recorder.write(nanos -> new Event.PhaseBegan(nanos, "final"));
        try (ClientThreads threads = new ClientThreads(recorder)) {
            var workloadContext = new WorkloadContext(
                    recorder, valueCodec, new GrpcClientFactory(), bootstrap, threads, WorkloadSettings.defaults(seed));
            new LeaderReads(workloadContext, List.of(topic), READ_TIMEOUT, problems).throughLeaders();
        }
        recorder.write(nanos -> new Event.PhaseBegan(nanos, "ended"));
        recorder.close();
        return Checker.check(directory, CheckerSettings.defaults().withOkOperationsMin(acknowledgedMin));
    }

    @Override
    public void close() {
        recorder.close();
    }
}

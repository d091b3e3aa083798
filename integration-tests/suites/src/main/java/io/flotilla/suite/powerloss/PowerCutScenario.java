package io.flotilla.suite.powerloss;

import io.flotilla.chaos.backend.disk.DiskEnvironment;
import io.flotilla.chaos.backend.disk.Disks;
import io.flotilla.chaos.backend.disk.LoopDisk;
import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.check.core.CheckerSettings;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.AppendWorkload;
import io.flotilla.chaos.workload.ReadWorkload;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.client.NewTopic;
import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SegmentDigests;
import io.flotilla.suite.scenario.LosslessScenario;
import io.flotilla.suite.scenario.ProgressLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;

/**
 * Runs trials on three brokers whose disks can lose power. Before each power cut it creates one topic and deletes
 * another, because their files and directories are the least likely to be durable.
 */
abstract class PowerCutScenario extends LosslessScenario {
    static final int BROKERS = 3;

    private static final int PARTITIONS = 3;
    private static final int OPERATIONS_MIN = 50;

    /** The default disk reserve is meant for larger disks. */
    private static final Map<String, String> BROKER_SETTINGS = Map.of("disk.reserve.bytes", "67108864");

    /** Segments are small, so that they roll during a trial. */
    private static final Map<String, String> TOPIC_SETTINGS = Map.of("segment.bytes", "65536");

    /**
     * The trials that share one cluster.
     *
     * @param first the zero-based number of the first trial
     * @param trials the number of trials
     */
    record Round(LoopDisk.Kind kind, long seed, int first, int trials) {}

    final Disks disks;
    final SplittableRandom random;
    final ProgressLog progress;

    private final Round round;
    private int topics;
    private int done;

    PowerCutScenario(Round round) {
        this.round = round;
        this.disks = new Disks(round.kind());
        this.random = new SplittableRandom(round.seed() + round.first());
        this.progress = new ProgressLog(round.kind().toString());
    }

    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        return LocalBackend.open(
                usual.with(BROKER_SETTINGS).enabling(Set.of(FaultId.POWER_LOSS)),
                journal -> new DiskEnvironment(disks, usual.directory(), journal));
    }

    /** Returns no topics, because each trial creates its own. */
    @Override
    public List<Topic> topics() {
        return List.of();
    }

    @Override
    public CheckerSettings checkerSettings() {
        return CheckerSettings.defaults().withOkOperationsMin(OPERATIONS_MIN);
    }

    @Override
    protected boolean fillsEveryPartition() {
        return false;
    }

    @Override
    protected void run(ScenarioContext context, ProcessCluster cluster) throws IOException {
        while (done < round.trials()) {
            trial(context, cluster, round.first() + done);
            done++;
        }
    }

    /** Runs one trial, and returns with all brokers ready. */
    abstract void trial(ScenarioContext context, ProcessCluster cluster, int number) throws IOException;

    /** Counts the completed trials. */
    final int done() {
        return done;
    }

    /** The clients of a topic, which run until they are stopped or closed. */
    record Clients(Topic topic, Workload writers, Workload reader) implements AutoCloseable {
        void stop() {
            writers.stop();
            reader.stop();
        }

        @Override
        public void close() {
            stop();
            writers.close();
            reader.close();
        }
    }

    /** Deletes a topic that has a record, creates a new topic, and starts clients on it. */
    final Clients startOnNewTopic(ScenarioContext context, ProcessCluster cluster) {
        topics++;
        writeAndDelete(cluster, "deleted-" + topics);
        Topic topic = new Topic("power-loss-" + topics, PARTITIONS, BROKERS, TOPIC_SETTINGS);
        context.addTopic(topic);
        watch(cluster, topic);
        // The vote of a replica with an empty log does not count, so wait until each has its first entry.
        SegmentDigests.awaitSettled(cluster.client().admin(), topic.name(), TIMEOUT);
        return new Clients(
                topic,
                AppendWorkload.idempotent(context.workloadContext(), topic, 1),
                ReadWorkload.tail(context.workloadContext(), topic.partitionNames()));
    }

    private static void writeAndDelete(ProcessCluster cluster, String topic) {
        cluster.client().admin().createTopic(new NewTopic(topic, 1, BROKERS, Map.of()));
        try (Producer producer = cluster.client().producer()) {
            producer.send(ProducerRecord.of(topic, new byte[1], new byte[1])).join();
        } catch (CompletionException failure) {
            throw new IllegalStateException("topic " + topic + " accepted no record: " + failure.getCause(), failure);
        }
        cluster.client().admin().deleteTopicNow(topic);
    }
}

package io.flotilla.suite.scenario;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.history.HistoryReader;
import io.flotilla.chaos.run.ChaosRun;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.Recorder;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.client.TopicDescription;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.cluster.SegmentDigests;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A scenario that never deletes records, and so can require more than the checker does: every log starts at offset 0,
 * its replicas have identical segment files, every send completes, and no poll fails.
 */
public abstract class LosslessScenario implements SuiteScenario {
    /** The timeout for each condition that a scenario waits for. */
    protected static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(50);

    private final List<TopicDescription> watched = new ArrayList<>();
    private @Nullable Recorder recorder;

    @Override
    public final void run(ScenarioContext context) throws IOException {
        recorder = context.workloadContext().recorder();
        ProcessCluster cluster = ((LocalBackend) context.backend()).cluster();
        if (movesReplicas()) {
            run(context, cluster);
            topics().forEach(topic -> watch(cluster, topic));
        } else {
            topics().forEach(topic -> watch(cluster, topic));
            run(context, cluster);
        }
    }

    /** Returns whether the scenario moves replicas, so that their placement is known only at the end. */
    protected boolean movesReplicas() {
        return false;
    }

    /** Returns settings for steady traffic whose sends time out before the checker considers them stuck. */
    protected static WorkloadSettings steady(long seed, int recordsPerSecond, int producers, int payloadBytesMax) {
        Duration second = Duration.ofSeconds(1);
        return new WorkloadSettings(
                seed,
                1,
                recordsPerSecond,
                producers,
                20,
                payloadBytesMax,
                1,
                second,
                second,
                CALL_TIMEOUT,
                DELIVERY_TIMEOUT);
    }

    /** Injects the faults, and returns when the cluster has been healed. */
    protected abstract void run(ScenarioContext context, ProcessCluster cluster) throws IOException;

    /** Adds a topic whose replicas are compared at the end. Those of {@link #topics} are added automatically. */
    protected final void watch(ProcessCluster cluster, Topic topic) {
        cluster.leaders().await(topic.name(), topic.partitions(), TIMEOUT);
        watched.add(cluster.client().admin().describeTopic(topic.name()));
    }

    @Override
    public List<String> verify(LocalBackend backend) throws IOException {
        List<String> problems = new ArrayList<>(backend.unexpectedExits());
        problems.addAll(problemsIn(backend.site().directory().resolve(ChaosRun.HISTORY)));
        if (recorder != null && recorder.count("poll fail") > 0) {
            problems.add(recorder.count("poll fail") + " polls have failed, which no fault explains");
        }
        for (TopicDescription topic : watched) {
            try {
                SegmentDigests.of(topic, backend.cluster()::dataDirectory).stream()
                        .filter(partition -> !partition.identical() || (fillsEveryPartition() && isEmpty(partition)))
                        .forEach(partition ->
                                problems.add("replicas of " + topic.name() + " differ or are empty: " + partition));
            } catch (IOException unreadable) {
                problems.add("a replica of " + topic.name() + " cannot be read: " + unreadable);
            }
        }
        return problems;
    }

    /** Returns whether enough records are sent that an empty partition is a failure. */
    protected boolean fillsEveryPartition() {
        return true;
    }

    private static boolean isEmpty(SegmentDigests.PartitionDigests partition) {
        return partition.replicas().values().stream().allMatch(replica -> replica.bytes() == 0);
    }

    private static List<String> problemsIn(Path history) {
        List<String> flaws = new ArrayList<>();
        Set<Long> unanswered = new HashSet<>();
        HistoryReader.read(history, event -> {
            if (event instanceof Event.SendInvoked sent) {
                unanswered.add(sent.op());
            } else if (event instanceof Event.SendCompleted response) {
                unanswered.remove(response.op());
            } else if (event instanceof Event.FinalBounds bounds && bounds.logStart() != 0) {
                flaws.add("a log does not begin at offset 0: " + bounds);
            }
        });
        if (!unanswered.isEmpty()) {
            flaws.add(unanswered.size() + " sends never completed, though their producers were closed");
        }
        return flaws;
    }
}

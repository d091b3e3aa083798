package io.flotilla.suite.upgrade;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.BulkProducer;
import io.flotilla.chaos.workload.Recorder;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.chaos.workload.transaction.TransactionWorkload;
import io.flotilla.cluster.Awaiting;
import io.flotilla.cluster.CatchUpWatcher;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.suite.scenario.LosslessScenario;
import io.flotilla.suite.scenario.ProgressLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Upgrades one broker after a graceful stop and two after a crash. While the releases are mixed, a broker of each is away
 * until it has to fetch files from the other. If the earlier release has transactions, they run throughout. The
 * coordinator is of the earlier release after the first upgrade, and of this one after the outage of broker 3.
 */
final class UpgradeScenario extends LosslessScenario {
    private static final Topic TOPIC = new Topic("upgrade", 3, 3, Map.of("segment.bytes", "16777216"));
    private static final PartitionName BUSY = new PartitionName(TOPIC.name(), 0);

    /** Enough for either release to purge its Raft log. */
    private static final long OUTAGE_BYTES = 96 << 20;

    /** Sent at full speed after each step, so that entries are large enough to be sideloaded. */
    private static final long BURST_BYTES = 8 << 20;

    /** Raft logs are purged early. */
    private static final Map<String, String> SETTINGS = Map.of("raft.log.kept.bytes.max", "0");

    /** The number of acknowledgements that shows that the cluster is serving. */
    private static final int PROGRESS_RECORDS = 300;

    private static final int PROGRESS_TRANSACTIONS = 40;

    /** Both releases log this. */
    private static final String FETCHED = "fetched a replica";

    private final String releaseClassPath;
    private final boolean withTransactions;
    private final ProgressLog progressLog = new ProgressLog("upgrade");
    private long acknowledged;

    UpgradeScenario(String releaseClassPath, boolean withTransactions) {
        this.releaseClassPath = releaseClassPath;
        this.withTransactions = withTransactions;
    }

    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        LocalBackend backend = LocalBackend.open(usual.with(SETTINGS), 0);
        try {
            ProcessCluster cluster = backend.cluster();
            cluster.brokerIds().forEach(id -> cluster.useRelease(id, releaseClassPath));
            cluster.startAll();
            return backend;
        } catch (RuntimeException failure) {
            backend.close();
            throw failure;
        }
    }

    @Override
    public List<Topic> topics() {
        return List.of(TOPIC);
    }

    @Override
    public WorkloadSettings workloadSettings(long seed) {
        return steady(seed, 200, 2, 64 << 10);
    }

    @Override
    public List<Workload> start(WorkloadContext context) {
        List<Workload> started = new ArrayList<>(super.start(context));
        if (withTransactions) {
            started.add(TransactionWorkload.start(context, 3));
        }
        return started;
    }

    @Override
    protected void run(ScenarioContext context, ProcessCluster cluster) throws IOException {
        awaitInSync(context, cluster, "all brokers run the earlier release");
        restart(context, cluster, 1, "stopped and upgraded", () -> {
            cluster.stop(1);
            cluster.useOwnRelease(1);
        });
        restartAfterOutage(context, cluster, 1);
        restart(context, cluster, 2, "killed and upgraded", () -> killAndUpgrade(cluster, 2));
        restartAfterOutage(context, cluster, 3);
        restart(context, cluster, 3, "killed and upgraded", () -> killAndUpgrade(cluster, 3));
        cluster.client().admin().upgradeCluster(OptionalInt.empty());
        context.during("all killed", cluster.brokerIds(), () -> {
            cluster.killAll9();
            cluster.startAll();
            return "all started again";
        });
        awaitInSync(context, cluster, "all brokers were killed at the newest feature level");
        acknowledged = context.acknowledged();
    }

    private static void killAndUpgrade(ProcessCluster cluster, int broker) {
        cluster.kill9(broker);
        cluster.useOwnRelease(broker);
    }

    private void restartAfterOutage(ScenarioContext context, ProcessCluster cluster, int broker) throws IOException {
        int before = cluster.log(broker).linesWith(FETCHED).size();
        restart(context, cluster, broker, "back after a long outage", () -> {
            cluster.kill9(broker);
            BulkProducer.append(context.workloadContext(), BUSY, OUTAGE_BYTES);
        });
        if (cluster.log(broker).linesWith(FETCHED).size() == before) {
            context.remark("broker " + broker + " caught up without fetching files, so that was not tested");
        }
    }

    private void restart(ScenarioContext context, ProcessCluster cluster, int broker, String how, Runnable stop)
            throws IOException {
        context.during("restart", List.of(broker), () -> {
            stop.run();
            cluster.start(broker);
            return how;
        });
        awaitInSync(context, cluster, "broker " + broker + " is " + how);
    }

    private void awaitInSync(ScenarioContext context, ProcessCluster cluster, String event) {
        BulkProducer.append(context.workloadContext(), BUSY, BURST_BYTES);
        context.awaitAcknowledged(PROGRESS_RECORDS, TIMEOUT);
        CatchUpWatcher.await(cluster, TOPIC.name(), TIMEOUT);
        if (withTransactions) {
            awaitTransactions(context, cluster);
        }
        progressLog.print(event + ", " + context.acknowledged() + " records acknowledged");
    }

    /** Waits for commits while every broker leads some of their partitions, so that each exchanges calls with the coordinator. */
    private static void awaitTransactions(ScenarioContext context, ProcessCluster cluster) {
        for (String topic : TransactionWorkload.TOPICS) {
            Awaiting.until(
                    TIMEOUT,
                    "a leader of " + topic + " on every broker",
                    () -> cluster.leaders().of(topic).values().containsAll(cluster.brokerIds()),
                    () -> cluster.leaders().of(topic).toString());
        }
        Recorder recorder = context.workloadContext().recorder();
        long wanted = recorder.count("transaction ok") + PROGRESS_TRANSACTIONS;
        Awaiting.until(
                TIMEOUT,
                wanted + " committed transactions",
                () -> recorder.count("transaction ok") >= wanted,
                () -> recorder.counts().toString());
    }

    long acknowledged() {
        return acknowledged;
    }
}

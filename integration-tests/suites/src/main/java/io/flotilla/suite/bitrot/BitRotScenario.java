package io.flotilla.suite.bitrot;

import io.flotilla.chaos.backend.local.LocalBackend;
import io.flotilla.chaos.backend.local.LocalSettings;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.data.Corruption;
import io.flotilla.chaos.fault.data.Damage;
import io.flotilla.chaos.fault.data.DamagePlan;
import io.flotilla.chaos.fault.data.StorageUnit;
import io.flotilla.chaos.fault.data.StorageUnits;
import io.flotilla.chaos.history.PartitionName;
import io.flotilla.chaos.history.SendStatistics;
import io.flotilla.chaos.run.ChaosRun;
import io.flotilla.chaos.run.ScenarioContext;
import io.flotilla.chaos.workload.AppendWorkload;
import io.flotilla.chaos.workload.BurstProducer;
import io.flotilla.chaos.workload.FullScan;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.chaos.workload.WorkloadContext;
import io.flotilla.chaos.workload.WorkloadSettings;
import io.flotilla.client.Admin;
import io.flotilla.client.NewTopic;
import io.flotilla.cluster.DirectoryTree;
import io.flotilla.cluster.ProcessCluster;
import io.flotilla.protocol.error.LogException;
import io.flotilla.suite.scenario.SuiteScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Restarts one of three brokers with damaged files in every round. A round damages either one file of each partition
 * replica, or the broker-wide files. The other two brokers keep serving, and all records are read back, from the victim
 * too. The write-ahead logs of all brokers are also damaged together, by a {@link WalRound}. The run
 * stops after the first round that leaves the victim unhealthy, so that its files remain for inspection.
 */
final class BitRotScenario implements SuiteScenario {
    private static final Topic TOPIC = new Topic("bit-rot", 40, 3, Map.of("segment.bytes", "65536"));
    private static final int VICTIM = 3;
    private static final int PAYLOAD_BYTES = 512;
    private static final int FIRST_RECORDS_EACH = 400;
    /** Enough records to fill a segment. */
    private static final int RECORDS_TO_ROLL = 150;

    private static final Map<String, String> SETTINGS = Map.of(
            "shutdown.timeout.ms", "2000",
            "disk.check.interval.ms", "200",
            "replica.fetches.max", "8",
            "scrub.interval.ms", "1000",
            "scrub.bytes.per.second", Integer.toString(256 << 20));

    private final long seed;
    private final int places;
    private final List<Corruption> mutations;
    private final Consumer<String> progress;
    private final OutcomeCounts outcomeCounts = new OutcomeCounts();
    private @Nullable LocalBackend backend;
    private long ledByVictim;
    private int unhealthyReplicas;

    /**
     * @param places the number of places to damage, at least 1
     * @param mutations the kinds of damage, at least one
     */
    BitRotScenario(long seed, int places, List<Corruption> mutations, Consumer<String> progress) {
        this.seed = seed;
        this.places = places;
        this.mutations = mutations;
        this.progress = progress;
    }

    @Override
    public LocalBackend open(LocalSettings usual) throws IOException {
        backend = LocalBackend.open(usual.with(SETTINGS).enabling(Set.of(FaultId.IO_ERROR)));
        return backend;
    }

    @Override
    public List<Topic> topics() {
        return List.of(TOPIC);
    }

    @Override
    public WorkloadSettings workloadSettings(long seed) {
        Duration second = Duration.ofSeconds(1);
        return new WorkloadSettings(
                seed, 1, 100, 1, 3, 4 << 10, 1, second, second, Duration.ofSeconds(30), Duration.ofMinutes(1));
    }

    @Override
    public List<Workload> start(WorkloadContext workloadContext) {
        return List.of(AppendWorkload.idempotent(workloadContext, TOPIC, 1));
    }

    @Override
    public void run(ScenarioContext context) throws IOException {
        try (BurstProducer burstProducer = new BurstProducer(context.workloadContext(), PAYLOAD_BYTES)) {
            burstProducer.send(TOPIC.partitionNames(), FIRST_RECORDS_EACH);
            new Rounds(context, Objects.requireNonNull(backend), burstProducer).play();
        }
    }

    /** Requires that every record was acknowledged, which the checker does not require during a fault. */
    @Override
    public List<String> verify(LocalBackend stopped) {
        long lacking = SendStatistics.of(stopped.site().directory().resolve(ChaosRun.HISTORY))
                .unacknowledged();
        return lacking == 0
                ? List.of()
                : List.of(lacking + " records were not acknowledged, though a majority was available all the time");
    }

    OutcomeCounts outcomes() {
        return outcomeCounts;
    }

    /** Counts the partitions that were read from the victim, over all rounds. */
    long ledByVictim() {
        return ledByVictim;
    }

    /** Counts the victim's replicas that were unhealthy at the end. */
    int unhealthyReplicas() {
        return unhealthyReplicas;
    }

    /** Returns the run's directory, or null if its cluster has not started. */
    @Nullable
    Path directory() {
        return backend == null ? null : backend.site().directory();
    }

    /** Runs the rounds on one running cluster. */
    private final class Rounds {
        private final ScenarioContext context;
        private final ProcessCluster cluster;
        private final Path copies;
        private final BurstProducer burstProducer;
        private final ReplicaComparison replicaComparison;
        private final WalRound walRound;

        Rounds(ScenarioContext context, LocalBackend backend, BurstProducer burstProducer) {
            this.context = context;
            this.cluster = backend.cluster();
            this.copies = backend.site().directory().resolve("copies");
            this.burstProducer = burstProducer;
            this.replicaComparison = new ReplicaComparison(cluster, VICTIM, TOPIC.name());
            this.walRound = new WalRound(backend, TOPIC.name(), seed);
        }

        /** Damages replicas in even rounds and broker-wide files in odd rounds. */
        void play() throws IOException {
            RepairWatcher undamaged = new RepairWatcher(cluster, VICTIM, replicaComparison);
            undamaged.await(List.of());
            recordUnhealthy(undamaged);
            List<StorageUnit> all = new ArrayList<>(StorageUnits.of(cluster.dataDirectory(VICTIM)));
            Optional<StorageUnit> writeAheadLog = StorageUnits.writeAheadLogOf(cluster.dataDirectory(VICTIM));
            writeAheadLog.ifPresent(all::add);
            for (int round = 0; outcomeCounts.places() < places && isHealthy(); round++) {
                boolean ofReplicas = round % 2 == 0;
                List<StorageUnit> units = all.stream()
                        .filter(storageUnit -> storageUnit.partition().isPresent() == ofReplicas)
                        .toList();
                int number = round;
                context.during("BIT_ROT", List.of(VICTIM), () -> round(number, units, ofReplicas));
                if (writeAheadLog.isPresent() && !ofReplicas) {
                    for (WalRound.Mutation mutation : WalRound.Mutation.values()) {
                        damageAllWriteAheadLogs(mutation);
                    }
                }
                FullScan.all(context.workloadContext(), TOPIC.partitionNames());
            }
        }

        private String round(int round, List<StorageUnit> units, boolean ofReplicas) throws IOException {
            RepairWatcher repairWatcher = new RepairWatcher(cluster, VICTIM, replicaComparison);
            cluster.stop(VICTIM);
            List<Damage> damages = damage(round, units);
            String done = "round " + round + ": " + damages.size() + " locations of "
                    + (ofReplicas ? units.size() + " replicas" : "files that the broker has only once");
            progress.accept(done);
            burstProducer.send(TOPIC.partitionNames(), 1);
            try {
                cluster.start(VICTIM);
            } catch (IllegalStateException refused) {
                for (Damage damage : damages) {
                    report(round, damage, DamageOutcome.REFUSED, repairWatcher);
                }
                throw refused;
            }
            burstProducer.send(withDamagedOpenSegment(damages), RECORDS_TO_ROLL);
            repairWatcher.await(damages);
            boolean serves = ofReplicas || !repairWatcher.unhealthy().isEmpty() || serve(repairWatcher);
            for (Damage damage : damages) {
                report(round, damage, serves ? repairWatcher.outcomeOf(damage) : DamageOutcome.STOPPED, repairWatcher);
            }
            recordUnhealthy(repairWatcher);
            return done;
        }

        private void damageAllWriteAheadLogs(WalRound.Mutation mutation) throws IOException {
            if (!isHealthy() || places - outcomeCounts.places() < walRound.places()) {
                return;
            }
            String name = mutation.name().toLowerCase(Locale.ROOT);
            context.during("BIT_ROT", cluster.brokerIds(), () -> {
                for (WalRound.Result result :
                        walRound.play(mutation, () -> burstProducer.send(TOPIC.partitionNames(), 1))) {
                    WalRound.Place place = result.place();
                    outcomeCounts.add(place.unit().kindOf(place.file()), name, result.outcome());
                    progress.accept("all brokers: " + result.outcome() + ", " + name + " at " + place);
                }
                return name + " in the write-ahead logs of all brokers";
            });
        }

        private boolean isHealthy() {
            return outcomeCounts.healthy() == outcomeCounts.places() && unhealthyReplicas == 0;
        }

        /**
         * Damages the stopped victim. It first copies the undamaged files, which serve as stale versions two rounds
         * later.
         */
        private List<Damage> damage(int round, List<StorageUnit> units) throws IOException {
            Path copyDirectory = Files.createDirectories(copies.resolve(Integer.toString(round % 2)));
            UnaryOperator<Path> copyOf =
                    file -> copyDirectory.resolve(cluster.dataDirectory(VICTIM).relativize(file));
            List<Damage> damages =
                    new DamagePlan(seed, mutations, copyOf).draw(round, units, places - outcomeCounts.places());
            DirectoryTree.clear(copyDirectory);
            for (StorageUnit storageUnit : units) {
                for (Path file : storageUnit.files()) {
                    Files.createDirectories(copyOf.apply(file).getParent());
                    Files.copy(file, copyOf.apply(file));
                }
            }
            for (Damage damage : damages) {
                damage.apply();
            }
            return damages;
        }

        private static List<PartitionName> withDamagedOpenSegment(List<Damage> damages) {
            return damages.stream()
                    .filter(damage -> StorageUnit.isOpenSegment(damage.kind()))
                    .map(damage -> new PartitionName(
                            TOPIC.name(), damage.unit().partition().orElseThrow()))
                    .toList();
        }

        /**
         * Stops another broker so that the victim must lead and serve. Returns whether the metadata accepted a change.
         */
        private boolean serve(RepairWatcher repairWatcher) {
            int other = 1 + outcomeCounts.places() % 2;
            cluster.stop(other);
            burstProducer.send(TOPIC.partitionNames(), 1);
            boolean served = changeMetadata();
            ledByVictim += replicaComparison.led();
            FullScan.all(context.workloadContext(), TOPIC.partitionNames());
            cluster.start(other);
            repairWatcher.await(List.of());
            return served;
        }

        /** With one of three voters down, a quorum requires the victim's metadata replica to be healthy. */
        private boolean changeMetadata() {
            Admin admin = cluster.client().admin();
            String name = "proof-" + outcomeCounts.places();
            try {
                admin.createTopic(NewTopic.of(name, 1, 1));
                admin.deleteTopicNow(name);
                return true;
            } catch (LogException noMajority) {
                context.remark("with the victim as one of two voters the metadata accepted no change: " + noMajority);
                return false;
            }
        }

        private void report(int round, Damage damage, DamageOutcome damageOutcome, RepairWatcher repairWatcher)
                throws IOException {
            outcomeCounts.add(damage.kind(), damage.mutation().toString(), damageOutcome);
            String message = "round " + round + ": " + damageOutcome + ", " + damage;
            progress.accept(message);
            if (!damageOutcome.isHealthy()) {
                context.remark(message);
                repairWatcher.evidence(damage.unit()).stream().limit(3).forEach(line -> progress.accept("    " + line));
            }
        }

        private void recordUnhealthy(RepairWatcher repairWatcher) {
            unhealthyReplicas = repairWatcher.unhealthy().size();
            if (unhealthyReplicas > 0) {
                context.remark(
                        "replicas of broker " + VICTIM + " are not sound, by partition: " + repairWatcher.unhealthy());
            }
        }
    }
}

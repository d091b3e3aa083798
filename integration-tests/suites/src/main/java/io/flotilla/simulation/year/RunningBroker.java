package io.flotilla.simulation.year;

import io.flotilla.broker.config.coordinator.GroupSettings;
import io.flotilla.broker.config.coordinator.TransactionSettings;
import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.group.GroupStore;
import io.flotilla.broker.group.SteppedCoordinator;
import io.flotilla.broker.transaction.MarkerWriter;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.manager.controller.SteppedPurger;
import io.flotilla.metadata.Endpoint;
import io.flotilla.metadata.FeatureLevels;
import io.flotilla.metadata.LeaderReport;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.replica.MetadataReplica;
import io.flotilla.metadata.replica.SnapshotSource;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.protocol.time.LeaseClock;
import io.flotilla.raftlog.clock.ClockFile;
import io.flotilla.raftlog.clock.ClockFiles;
import io.flotilla.raftlog.index.InspectedIndex;
import io.flotilla.raftlog.index.LogIndex;
import io.flotilla.raftlog.partition.Partition.Listening;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.replica.SteppedLeaders;
import io.flotilla.raftlog.partition.replica.SteppedStorage;
import io.flotilla.raftlog.partition.rules.CleanupSettings;
import io.flotilla.raftlog.partition.rules.RetentionSettings;
import io.flotilla.raftlog.partition.rules.TieringSettings;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.raft.ReplicatedState;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The product's components from one start of the broker to its stop, wired as in a broker but without threads and network. */
final class RunningBroker {
    static final Duration OFFSETS_RETENTION = Duration.ofDays(7);

    private static final String CLUSTER_ID = "year";
    private static final GroupId METADATA_GROUP = MetadataReplica.groupIdOf(CLUSTER_ID);
    private static final Duration SESSION_TIMEOUT = Duration.ofMinutes(30);
    private static final GroupSettings GROUPS = new GroupSettings(
            Duration.ofMinutes(5),
            SESSION_TIMEOUT,
            SESSION_TIMEOUT,
            SESSION_TIMEOUT,
            SESSION_TIMEOUT,
            OFFSETS_RETENTION,
            1_000);

    private static final TransactionSettings TRANSACTIONS =
            new TransactionSettings(Duration.ofHours(1), Duration.ZERO, Duration.ofDays(7), 2);

    private final Timeline time;
    private final DurableState durable;
    private final ClockFile clockFile;
    private final InspectedIndex index;
    private final MetadataReplica metadata;
    private final SteppedLeaders partitions;
    private final SteppedCoordinator groups;
    private final SteppedPurger purger;
    private final SimulatedArchive archive;
    private final TransactionCoordinator transactions;

    RunningBroker(Timeline time, DurableState durable) throws IOException {
        this.time = time;
        this.durable = durable;
        this.clockFile = ClockFiles.open(durable.directory(), time.wallClock(), time::nanoTime);
        StorageSettings storage = StorageSettings.DEFAULT;
        this.index = InspectedIndex.open(
                durable.indexDirectory(),
                storage.indexCacheBytes(),
                storage.indexWriteBufferBytes(),
                storage.indexOpenFilesMax());
        this.metadata = MetadataReplica.open(
                durable.directory().resolve("metadata"), CLUSTER_ID, SnapshotSource.NONE, clockFile.clock());
        metadata.attach(durable.lead(METADATA_GROUP, metadata.state()));
        this.partitions = new SteppedLeaders(
                SteppedStorage.open(durable.partitionsDirectory()),
                new PartitionsHost(),
                clockFile.clock(),
                time::nanoTime);
        LocalMetadata local = new LocalMetadata();
        this.groups = new SteppedCoordinator(
                local, GROUPS, clockFile.clock(), new LeaseClock(time::nanoTime, time::wallMillis));
        this.purger = new SteppedPurger(local, clockFile.clock());
        MarkerWriter markers = new MarkerWriter(
                id -> Optional.of(partitions.partition(id)),
                (id, round) ->
                        partitions.archivable(id).orElseThrow().cut(round, LogPosition.NONE.index(), Runnable::run),
                id -> false,
                time.wallClock());
        this.transactions = new TransactionCoordinator(
                local,
                TRANSACTIONS,
                clockFile.clock(),
                () -> CompletableFuture.completedFuture(durable.nextProducerId()),
                (brokerId, sent) -> markers.write(sent),
                Runnable::run);
        this.archive = new SimulatedArchive(
                Files.createDirectories(durable.storeDirectory()),
                SingleVoterLog.VOTER.id(),
                metadata,
                local,
                clockFile.clock(),
                partitions);
        Endpoint unused = new Endpoint("localhost", 1);
        submit(new MetadataCommand.RegisterBroker(1, "disk", unused, unused, "", 0, 0, FeatureLevels.SUPPORTED));
    }

    /** Applies a command that must be accepted, and creates or deletes the replicas that it concerns. */
    void submit(MetadataCommand command) throws IOException {
        metadata.propose(command).join().resultAs(Result.class);
        reconcile();
    }

    private void reconcile() throws IOException {
        MetadataImage image = metadata.image();
        Collection<PartitionId> open = partitions.ids();
        for (PartitionId id : open) {
            if (image.keptPartition(id).isEmpty()) {
                partitions.delete(id);
                durable.deleteLog(id.groupId());
            }
        }
        for (Topic topic : image.keptTopics().toList()) {
            if (!open.contains(topic.partitionId(0))) {
                partitions.open(topic.partitionId(0), topic.settings());
            }
        }
    }

    MetadataReplica metadata() {
        return metadata;
    }

    SteppedLeaders partitions() {
        return partitions;
    }

    GroupCoordinator coordinator() {
        return groups.coordinator();
    }

    TransactionCoordinator transactions() {
        return transactions;
    }

    InspectedIndex index() {
        return index;
    }

    void noteClock() throws IOException {
        clockFile.save();
    }

    /** Runs the topic purger and then the group coordinator's periodic check. */
    void expireMetadata() throws IOException {
        long version = metadata.image().version();
        purger.purge(TimeUnit.NANOSECONDS.toMillis(time.nanoTime()));
        if (metadata.image().version() != version) {
            reconcile();
        }
        groups.tick();
        transactions.tick();
    }

    /** Reports the leaders, as a broker does after an election, and runs the backup once. */
    void backUp() throws IOException {
        List<LeaderReport> leaders = partitions.ids().stream()
                .map(id -> new LeaderReport(
                        id,
                        Math.toIntExact(partitions.partition(id).leadership().term()),
                        1,
                        List.of(SingleVoterLog.VOTER.id())))
                .toList();
        if (!leaders.isEmpty()) {
            submit(new MetadataCommand.ReportLeaders(leaders));
        }
        archive.backUp();
    }

    /** Shuts down gracefully, with last checkpoints and a last note of the clock. */
    void stop() throws IOException {
        clockFile.close();
        release();
    }

    /** Ends the process without writing anything more. */
    void kill() throws IOException {
        partitions.abandon();
        metadata.abandon();
        release();
    }

    private void release() throws IOException {
        try (index;
                metadata) {
            partitions.close();
            metadata.state().close();
        }
    }

    private final class PartitionsHost implements SteppedLeaders.Host {
        @Override
        public int featureLevel() {
            return metadata.image().featureLevel();
        }

        @Override
        public Optional<RetentionSettings> retentionOf(PartitionId id) {
            return metadata.image().topic(id.topicId()).map(Topic::retention);
        }

        @Override
        public Optional<CleanupSettings> cleanupOf(PartitionId id) {
            return metadata.image().topic(id.topicId()).map(Topic::cleanup);
        }

        @Override
        public TieringSettings tieringOf(PartitionId id) {
            return metadata.image().topic(id.topicId()).map(Topic::tiering).orElse(TieringSettings.OFF);
        }

        @Override
        public LogIndex indexOf(PartitionId id) {
            return index.of(id.groupId());
        }

        @Override
        public ReplicatedGroup lead(PartitionId id, ReplicatedState state) throws IOException {
            return durable.lead(id.groupId(), state);
        }
    }

    private final class LocalMetadata implements GroupStore, ClusterMetadata {
        @Override
        public MetadataImage image() {
            return metadata.image();
        }

        @Override
        public Transactions transactions() {
            return metadata.transactions();
        }

        @Override
        public Groups groups() {
            return metadata.groups();
        }

        @Override
        public Leadership leadership() {
            return metadata.leadership();
        }

        @Override
        public CompletableFuture<Outcome> propose(MetadataCommand command) {
            return metadata.propose(command);
        }

        @Override
        public CompletableFuture<Outcome> submit(MetadataCommand command) {
            return metadata.propose(command);
        }

        @Override
        public CompletableFuture<Void> readBarrier() {
            return metadata.readBarrier();
        }

        @Override
        public Listening listen(Consumer<MetadataImage> listener) {
            return metadata.listen(listener);
        }
    }
}

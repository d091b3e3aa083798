package io.flotilla.simulation.year;

import io.flotilla.archive.admin.BackupAdmin;
import io.flotilla.archive.backup.BackupCoordinator;
import io.flotilla.archive.backup.BrokerCaptures;
import io.flotilla.archive.context.ArchiveContext;
import io.flotilla.archive.context.ArchiveSettings;
import io.flotilla.archive.context.MetadataLeader;
import io.flotilla.archive.read.CachedArchiveReader;
import io.flotilla.archive.store.S3Settings;
import io.flotilla.archive.store.StoreUrl;
import io.flotilla.archive.sweep.Sweeper;
import io.flotilla.archive.upload.Archiver;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.replica.MetadataReplica;
import io.flotilla.metadata.store.Snapshot;
import io.flotilla.protocol.v1.ListRestorePointsRequest;
import io.flotilla.protocol.v1.PointSelector;
import io.flotilla.protocol.v1.RestorePoint;
import io.flotilla.protocol.v1.VerifyRestorePointRequest;
import io.flotilla.raftlog.archive.ArchivedLog;
import io.flotilla.raftlog.archive.ArchivedRange;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.partition.ArchiveReader;
import io.flotilla.raftlog.partition.TimestampedOffset;
import io.flotilla.raftlog.partition.replica.SteppedLeaders;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.simulation.storage.Violation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The product's archiver, backup, sweeper and remote reads, run call by call on a directory. */
final class SimulatedArchive {
    private static final Duration POINT_RETENTION = Duration.ofDays(3);
    private static final long CACHE_BYTES = 16 << 20;

    /** A read loads a page of each level, a footer and a block. */
    private static final int READ_ATTEMPTS_MAX = 8;

    private final ArchiveContext context;
    private final MetadataLeader leader;
    private final Archiver archiver;
    private final BackupCoordinator coordinator;
    private final BackupAdmin admin;

    SimulatedArchive(
            Path store,
            PeerId self,
            MetadataReplica metadata,
            ClusterMetadata cluster,
            SteadyClock clock,
            SteppedLeaders partitions) {
        var settings = new ArchiveSettings(
                Optional.of(new StoreUrl.Directory(store)),
                S3Settings.DEFAULT,
                Duration.ZERO,
                POINT_RETENTION,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                CACHE_BYTES);
        context = ArchiveContext.of(settings, self, cluster, clock);
        leader = new Leader(metadata);
        archiver = new Archiver(context, partitions::archivable, Runnable::run);
        var captures = new BrokerCaptures(context, partitions::archivable, new CallersThread(), Runnable::run);
        coordinator = new BackupCoordinator(context, leader, (broker, request) -> captures.handle(request));
        admin = new BackupAdmin(context, Runnable::run, version -> CompletableFuture.completedFuture(null));
        partitions.readArchiveWith(new WaitingReader(new CachedArchiveReader(context, Runnable::run, Runnable::run)));
    }

    /** Uploads the closed segments, makes a point, sweeps, and verifies the oldest point that is left. */
    void backUp() {
        Sweeper sweeper = new Sweeper(context, leader, coordinator::repack);
        sweeper.tick(); // it sweeps after the next point
        archiver.scan();
        coordinator.tick();
        sweeper.tick();
        List<String> problems = context.problems().lasting(Duration.ZERO);
        if (!problems.isEmpty()) {
            throw new Violation("wrong: " + problems);
        }
        RestorePoint oldest =
                admin.list(ListRestorePointsRequest.getDefaultInstance()).join().getPoints(0);
        var request = VerifyRestorePointRequest.newBuilder()
                .setSelector(PointSelector.newBuilder().setNumber(oldest.getNumber()));
        for (var step = admin.verify(request.build()).join(); step.hasCursor(); ) {
            step = admin.verify(request.setCursor(step.getCursor()).build()).join();
        }
    }

    private static final class CallersThread extends ThreadPoolExecutor {
        CallersThread() {
            super(0, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }
    }

    private record Leader(MetadataReplica metadata) implements MetadataLeader {
        @Override
        public OptionalLong term() {
            return OptionalLong.of(metadata.leadership().term());
        }

        @Override
        public MetadataImage image() {
            return metadata.image();
        }

        @Override
        public Groups groups() {
            return metadata.groups();
        }

        @Override
        public Optional<Snapshot> roundSnapshot() {
            return metadata.roundSnapshot();
        }

        @Override
        public CompletableFuture<Outcome> propose(MetadataCommand command) {
            return metadata.propose(command);
        }

        @Override
        public CompletableFuture<Void> readBarrier() {
            return metadata.readBarrier();
        }
    }

    /** Repeats a read until the cache has loaded all that it needs, as a consumer does. */
    private record WaitingReader(ArchiveReader cache) implements ArchiveReader {
        @Override
        public Optional<Batches> read(ArchivedLog log, long offset, int maxBytes, Runnable retry) {
            return Optional.of(Stream.generate(() -> cache.read(log, offset, maxBytes, retry))
                    .limit(READ_ATTEMPTS_MAX)
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElseThrow(() -> new Violation("lost: offset " + offset + " is not loaded from " + log)));
        }

        @Override
        public CompletableFuture<Optional<TimestampedOffset>> firstAtOrAfter(ArchivedLog log, long timestampMillis) {
            return cache.firstAtOrAfter(log, timestampMillis);
        }

        @Override
        public CompletableFuture<Optional<TimestampedOffset>> latestByTime(ArchivedLog log) {
            return cache.latestByTime(log);
        }

        @Override
        public Optional<List<ArchivedRange>> rangesIn(ArchivedRange page) {
            return cache.rangesIn(page);
        }
    }
}

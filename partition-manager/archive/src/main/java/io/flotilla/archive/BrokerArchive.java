package io.flotilla.archive;

import io.flotilla.archive.admin.BackupAdmin;
import io.flotilla.archive.admin.BackupStatus;
import io.flotilla.archive.backup.BackupCoordinator;
import io.flotilla.archive.backup.BrokerCaptures;
import io.flotilla.archive.context.ArchiveContext;
import io.flotilla.archive.context.MetadataLeader;
import io.flotilla.archive.read.CachedArchiveReader;
import io.flotilla.archive.restore.Restorer;
import io.flotilla.archive.sweep.Sweeper;
import io.flotilla.archive.upload.Archiver;
import io.flotilla.archive.v1.BrokerArchiveStatus;
import io.flotilla.archive.v1.BrokerStatusRequest;
import io.flotilla.archive.v1.CaptureReport;
import io.flotilla.archive.v1.CaptureRequest;
import io.flotilla.archive.v1.PartitionSizes;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.archive.ArchivedLog;
import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.catchup.DiskSpace;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.ReplicaStatistics;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;

/**
 * A broker's archive. Every broker has one, since it may have to read or restore another cluster's records; only one with {@code
 * archive.url} uploads.
 *
 * <p>Threading: thread-safe; no method waits for the object store.
 */
public final class BrokerArchive implements AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(1);
    private static final int UPLOAD_THREADS = 4;
    private static final int DOWNLOAD_THREADS = 8;
    private static final int SEARCH_THREADS = 8;
    static final int SEARCHES_QUEUED_MAX = 10_000;
    private static final int REQUEST_THREADS = 2;
    static final int REQUESTS_QUEUED_MAX = 16;

    private final ArchiveContext context;
    private final PartitionHost partitions;
    private final Executor requests;
    private final ArchiveThreads threads;
    private final Archiver archiver;
    private final CachedArchiveReader reader;
    private final BrokerCaptures captures;
    private final Restorer restorer;
    private final BackupStatus status;
    private final BackupAdmin admin;

    /**
     * What the broker provides.
     *
     * @param requests runs short tasks
     * @param imageOfVersion completes when the image has at least a version
     */
    public record Host(
            PartitionHost partitions,
            MetadataLeader leader,
            ArchivePeers peers,
            Path dataDirectory,
            DiskSpace space,
            Executor requests,
            LongFunction<CompletableFuture<?>> imageOfVersion) {}

    /** Starts the background work, and takes ownership of the context's stores. */
    public BrokerArchive(ArchiveContext context, Host host) {
        this.context = context;
        partitions = host.partitions;
        requests = host.requests;
        threads = new ArchiveThreads(context.self().nodeId());
        archiver = new Archiver(context, partitions::archivable, threads.pool("upload", UPLOAD_THREADS));
        reader = new CachedArchiveReader(
                context,
                threads.pool("read", CachedArchiveReader.LOAD_THREADS),
                threads.pool("search", SEARCH_THREADS, SEARCHES_QUEUED_MAX));
        captures = new BrokerCaptures(context, partitions::archivable, threads.pool("capture", 1), requests);
        restorer = new Restorer(
                context,
                host.leader,
                partitions,
                host.dataDirectory.resolve("restoring"),
                host.space,
                threads.pool("restore", DOWNLOAD_THREADS));
        status = new BackupStatus(context, host.peers::status);
        admin = new BackupAdmin(
                context, threads.pool("admin", REQUEST_THREADS, REQUESTS_QUEUED_MAX), host.imageOfVersion);
        partitions.readArchiveWith(reader);
        threads.repeat("tick", new BackgroundTask("loading remote records and restoring partitions", this::tick), TICK);
        threads.repeat("scan", new BackgroundTask("checking for segments to archive", archiver::scan), SCAN_INTERVAL);
        if (context.settings().url().isPresent()) {
            BackupCoordinator coordinator = new BackupCoordinator(context, host.leader, host.peers::capture);
            Sweeper sweeper = new Sweeper(context, host.leader, coordinator::repack);
            threads.repeat("backup", new BackgroundTask("making restore points", coordinator::tick), TICK);
            threads.repeat("sweep", new BackgroundTask("sweeping the archive", sweeper::tick), TICK);
        }
    }

    private void tick() throws IOException {
        reader.tick();
        restorer.tick();
    }

    public BackupAdmin admin() {
        return admin;
    }

    public BackupStatus status() {
        return status;
    }

    /** Completes when a transaction marker of this round may be appended to a partition. */
    public CompletableFuture<?> beforeMarker(PartitionId partition, long round) {
        return partitions
                .archivable(partition)
                .<CompletableFuture<?>>map(replica -> replica.cut(round, LogPosition.NONE.index(), requests))
                .orElseGet(() -> CompletableFuture.failedFuture(new Refused(
                        ErrorCode.LEADER_NOT_READY, "this broker has no replica of partition " + partition)));
    }

    public CompletableFuture<CaptureReport> capture(CaptureRequest request) {
        return captures.handle(request);
    }

    public BrokerArchiveStatus report(BrokerStatusRequest request) {
        BrokerArchiveStatus.Builder report = BrokerArchiveStatus.newBuilder();
        if (request.getTopicId().isEmpty()) {
            return report.addAllProblems(problems(Duration.ZERO))
                    .setUnarchivedBytes(archiver.unarchivedBytes())
                    .setRestoreBytesLeft(restorer.bytesLeft())
                    .build();
        }
        Optional<Topic> topic = context.metadata().image().topic(UUID.fromString(request.getTopicId()));
        for (int number = 0;
                number < topic.map(known -> known.partitions().size()).orElse(0);
                number++) {
            partitions
                    .find(topic.orElseThrow().partitionId(number))
                    .filter(partition -> partition.leadership().isLeader())
                    .ifPresent(partition -> report.addPartitions(sizesOf(partition)));
        }
        return report.build();
    }

    private PartitionSizes.Builder sizesOf(Partition partition) {
        ArchivedLog archived = partition.archived();
        return PartitionSizes.newBuilder()
                .setPartition(partition.id().partition())
                .setLocalBytes(partitions
                        .statistics(partition.id().groupId(partition.incarnation()))
                        .map(ReplicaStatistics::logBytes)
                        .orElse(0L))
                .setArchivedBytes(archived.bytes())
                .setLocalStartOffset(Math.max(partition.logStartOffset(), archived.localStartOffset()));
    }

    /** Describes what has been failing on this broker for at least this long. */
    public List<String> problems(Duration lasting) {
        MetadataImage image = context.metadata().image();
        return context.settings().url().isPresent() && !image.supports(Feature.ARCHIVE)
                ? List.of("archive.url needs " + Feature.ARCHIVE.requirementAt(image.featureLevel()))
                : context.problems().lasting(lasting);
    }

    /** Returns the age of the backup; empty if it has not started, or if this broker is not set up for one. */
    public Optional<Duration> backupAge() {
        return status.age().filter(age -> context.settings().url().isPresent());
    }

    public long unarchivedBytes() {
        return archiver.unarchivedBytes();
    }

    public long cachedBytes() {
        return reader.cachedBytes();
    }

    @Override
    public void close() {
        threads.close();
        context.stores().close();
    }
}

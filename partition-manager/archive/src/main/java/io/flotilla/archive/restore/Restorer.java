package io.flotilla.archive.restore;

import io.flotilla.archive.context.ArchiveContext;
import io.flotilla.archive.context.MetadataLeader;
import io.flotilla.archive.context.Problems;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.archive.ArchiveCommand;
import io.flotilla.metadata.archive.ArchiveState;
import io.flotilla.metadata.archive.PointName;
import io.flotilla.raftlog.catchup.DiskSpace;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads the restored partitions that start on this broker, and ends the restores of topics while it leads the metadata.
 *
 * <p>Threading: one thread at a time calls {@link #tick}; downloads run on the executor.
 */
public final class Restorer {
    private static final Logger LOG = LoggerFactory.getLogger(Restorer.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final int FINISHED_PER_COMMAND_MAX = 10_000;

    private final ArchiveContext context;
    private final MetadataLeader leader;
    private final PartitionHost partitions;
    private final Path staging;
    private final DiskSpace space;
    private final Executor downloads;
    private final Map<PointName, LoadedPoint> points = new ConcurrentHashMap<>();
    private final Map<PartitionId, AtomicLong> downloaded = new ConcurrentHashMap<>();

    /** The partitions with a queued or running download, which bounds the executor's queue. */
    private final Set<PartitionId> busy = ConcurrentHashMap.newKeySet();

    private final Map<PartitionId, Long> failedNanos = new ConcurrentHashMap<>();
    private CompletableFuture<?> finishing = CompletableFuture.completedFuture(null);
    private boolean mayHaveFiles = true;

    /** @param staging a directory in the data directory */
    public Restorer(
            ArchiveContext context,
            MetadataLeader leader,
            PartitionHost partitions,
            Path staging,
            DiskSpace space,
            Executor downloads) {
        this.context = context;
        this.leader = leader;
        this.partitions = partitions;
        this.staging = staging;
        this.space = space;
        this.downloads = downloads;
    }

    public void tick() throws IOException {
        MetadataImage image = context.metadata().image();
        if (image.archive().restores().isEmpty()) {
            discardLeftovers();
            return;
        }
        if (image.archive().isReplaying()) {
            return;
        }
        mayHaveFiles = true;
        failedNanos.values().removeIf(nanos -> System.nanoTime() - nanos > RETRY_DELAY.toNanos());
        for (UUID topicId : image.archive().restores().keySet()) {
            for (PartitionAssignment assignment :
                    image.topic(topicId).map(Topic::partitions).orElse(List.of())) {
                PartitionId id = new PartitionId(topicId, assignment.partition());
                if (startsHere(image, id) && !failedNanos.containsKey(id) && busy.add(id)) {
                    downloads.execute(() -> download(id));
                }
            }
        }
        if (leader.term().isPresent() && finishing.isDone()) {
            finish(image);
        }
    }

    private void discardLeftovers() throws IOException {
        if (mayHaveFiles && busy.isEmpty()) {
            points.clear();
            downloaded.clear();
            if (Files.exists(staging)) {
                DurableFiles.deleteDirectory(staging);
            }
            mayHaveFiles = false;
        }
    }

    private boolean startsHere(MetadataImage image, PartitionId id) {
        return image.archive().isRestoring(id.topicId())
                && image.partition(id).flatMap(PartitionAssignment::survivor).equals(Optional.of(context.self()))
                && partitions.find(id).isEmpty();
    }

    /** A deleted topic's restore ends only with its purge, since it can be undeleted until then. */
    private void finish(MetadataImage image) {
        List<UUID> done = image.archive().restores().keySet().stream()
                .filter(id -> image.keptTopic(id).stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(Restorer::isRestored))
                .limit(FINISHED_PER_COMMAND_MAX)
                .toList();
        if (!done.isEmpty()) {
            finishing = leader.propose(new MetadataCommand.ChangeArchive(new ArchiveCommand.FinishRestores(done)));
        }
    }

    public static boolean isRestored(PartitionAssignment partition) {
        return !partition.isRecovering() && !partition.isMoving();
    }

    private void download(PartitionId id) {
        try {
            MetadataImage image = context.metadata().image();
            if (startsHere(image, id)) {
                ArchiveState.TopicRestore restore =
                        Objects.requireNonNull(image.archive().restores().get(id.topicId()));
                PartitionAssignment assignment = image.partition(id).orElseThrow();
                Path directory = staging.resolve(id.toString());
                AtomicLong bytes = downloaded.computeIfAbsent(id, first -> new AtomicLong());
                new PartitionDownload(
                                context,
                                pointOf(restore),
                                new PartitionId(restore.sourceTopic(), id.partition()),
                                directory,
                                bytes)
                        .run(id, assignment.leaderEpoch(), space.free().get() - space.reserveBytes());
                partitions.install(id, assignment.incarnation(), directory);
                LOG.info(
                        "restored a partition partition={} point={} bytes={}",
                        id,
                        restore.point().round(),
                        bytes.get());
            }
            context.problems().succeeded(Problems.Activity.RESTORE, id);
        } catch (IOException | RuntimeException failed) {
            failedNanos.put(id, System.nanoTime());
            if (!Thread.currentThread().isInterrupted()) {
                context.problems().failed(Problems.Activity.RESTORE, id, failed);
            }
        } finally {
            busy.remove(id);
        }
    }

    private synchronized LoadedPoint pointOf(ArchiveState.TopicRestore restore) throws IOException {
        LoadedPoint point = points.get(restore.point());
        if (point == null) {
            point = LoadedPoint.read(context.objects(), restore.archive(), restore.point());
            points.put(restore.point(), point);
        }
        return point;
    }

    /** Returns the bytes that have yet to be downloaded or replicated for the partitions that start here, as far as that is known. */
    public long bytesLeft() {
        MetadataImage image = context.metadata().image();
        long left = 0;
        for (Map.Entry<UUID, ArchiveState.TopicRestore> restore :
                image.archive().restores().entrySet()) {
            LoadedPoint point = points.get(restore.getValue().point());
            Optional<Topic> topic = image.topic(restore.getKey());
            if (point != null && topic.isPresent()) {
                left += bytesLeft(
                        topic.get(),
                        point,
                        point.metadata()
                                .image()
                                .topic(restore.getValue().sourceTopic())
                                .orElseThrow());
            }
        }
        return left;
    }

    private long bytesLeft(Topic topic, LoadedPoint point, Topic source) {
        long left = 0;
        for (PartitionAssignment partition : topic.partitions()) {
            if (!isRestored(partition) && partition.preferredLeader().equals(context.self())) {
                long bytes =
                        LoadedPoint.downloadBytes(source, point.entryOf(source.partitionId(partition.partition())));
                AtomicLong done = downloaded.get(topic.partitionId(partition.partition()));
                left += bytes
                        * Math.max(
                                0,
                                partition.wanted().size() - partition.voters().size());
                left += partition.isRecovering() ? Math.max(0, bytes - (done == null ? 0 : done.get())) : 0;
            }
        }
        return left;
    }
}

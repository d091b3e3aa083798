package io.flotilla.archive.backup;

import io.flotilla.archive.context.ArchiveContext;
import io.flotilla.archive.context.MetadataLeader;
import io.flotilla.archive.context.Problems;
import io.flotilla.archive.context.Waits;
import io.flotilla.archive.format.ArchiveKeys;
import io.flotilla.archive.format.ArchiveObjects;
import io.flotilla.archive.format.Envelope;
import io.flotilla.archive.format.Points;
import io.flotilla.archive.store.DamagedObject;
import io.flotilla.archive.store.ObjectStore;
import io.flotilla.archive.store.StoreProbe;
import io.flotilla.archive.v1.CaptureReport;
import io.flotilla.archive.v1.CaptureRequest;
import io.flotilla.archive.v1.PackExtent;
import io.flotilla.archive.v1.PartitionPoint;
import io.flotilla.archive.v1.Point;
import io.flotilla.metadata.archive.ArchiveCommand;
import io.flotilla.metadata.archive.ArchiveState;
import io.flotilla.metadata.archive.PointName;
import io.flotilla.metadata.store.Snapshot;
import io.flotilla.metadata.store.SnapshotFile;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionId;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the cluster's archive and runs the rounds of its backup, while this broker leads the metadata.
 *
 * <p>Threading: one thread, which may block, calls {@link #tick}; any thread may call {@link #repack}.
 */
public final class BackupCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCoordinator.class);

    /** After a failed or partial round the next one starts this soon, and then with doubling delays. */
    private static final Duration RETRY_MIN = Duration.ofMillis(500);

    private static final Duration RETRY_MAX = Duration.ofMinutes(1);
    private static final String SUBJECT = "the cluster";

    private final ArchiveContext context;
    private final MetadataLeader leader;
    private final BiFunction<Integer, CaptureRequest, CompletableFuture<CaptureReport>> brokers;
    private final AtomicReference<Repacking> repacking = new AtomicReference<>(Repacking.NONE);

    private long checkedTerm = -1;
    private long dueNanos = System.nanoTime();
    private Duration retryDelay = RETRY_MIN;
    private Optional<PointName> known = Optional.empty();
    private Map<PartitionId, PartitionPoint> knownEntries = Map.of();

    /** @param brokers calls {@link BrokerCaptures#handle} on the broker with an id */
    public BackupCoordinator(
            ArchiveContext context,
            MetadataLeader leader,
            BiFunction<Integer, CaptureRequest, CompletableFuture<CaptureReport>> brokers) {
        this.context = context;
        this.leader = leader;
        this.brokers = brokers;
    }

    public void repack(Repacking wanted) {
        repacking.set(wanted);
    }

    /** Runs a round if one is due. */
    public void tick() {
        OptionalLong term = leader.term();
        if (term.isEmpty()) {
            context.problems().succeeded(Problems.Activity.BACKUP, SUBJECT);
            knownEntries = Map.of();
            known = Optional.empty();
            return;
        }
        long startNanos = System.nanoTime();
        if (startNanos - dueNanos < 0
                || !leader.image().supports(Feature.ARCHIVE)
                || leader.image().archive().isReplaying()) {
            return;
        }
        try {
            if (term.getAsLong() != checkedTerm) {
                startArchive();
                checkedTerm = term.getAsLong();
            }
            runRound();
            context.problems().succeeded(Problems.Activity.BACKUP, SUBJECT);
            retryDelay = RETRY_MIN;
            dueNanos = startNanos + context.settings().interval().toNanos();
        } catch (IOException | RuntimeException failed) {
            if (leader.term().equals(term) && !Thread.currentThread().isInterrupted()) {
                context.problems().failed(Problems.Activity.BACKUP, SUBJECT, failed);
            }
            dueNanos = System.nanoTime() + retryDelay.toNanos();
            retryDelay = Collections.min(List.of(
                    retryDelay.multipliedBy(2), RETRY_MAX, context.settings().interval()));
        }
    }

    /**
     * Tests the store, and starts an archive if there is none. A point of a round that the metadata has not reached means that the
     * cluster was set back, by old copies of its disks or by a recovery. Its old archive is then left as it is.
     */
    private void startArchive() throws IOException {
        String firstId = ArchiveKeys.idOf(leader.image().clusterId());
        if (!leader.image().archive().isStarted()) {
            start(firstId);
        }
        String id = leader.image().archive().id();
        context.objects().requireIdentity(id);
        StoreProbe.run(context.stores().own(), new ArchiveKeys(id).probe());
        long newest = context.objects().listPoints(id).stream()
                .mapToLong(PointName::round)
                .max()
                .orElse(0);
        Waits.resultOf(leader.readBarrier());
        if (newest > leader.image().archive().round()) {
            start(firstId + "-" + HexFormat.of().toHexDigits((int) context.nonce()));
            LOG.warn(
                    "the store has a later point than this cluster's metadata, so the backup continues in a new archive; when the"
                            + " old points are no longer needed, run 'flotilla backup adopt' old={} round={} new={}",
                    id,
                    newest,
                    leader.image().archive().id());
        }
    }

    private void start(String id) throws IOException {
        ArchiveKeys keys = new ArchiveKeys(id);
        ObjectStore store = context.stores().own();
        StoreProbe.run(store, keys.probe());
        store.put(keys.identity(), ObjectStore.Content.of(ArchiveObjects.identityOf(id)));
        leader.change(new ArchiveCommand.Start(
                leader.image().archive().id(), id, context.clock().millis()));
        LOG.info("started the backup archive={} store={}", id, store);
    }

    private void runRound() throws IOException {
        ArchiveState before = leader.image().archive();
        context.objects().requireIdentity(before.id());
        Map<PartitionId, PartitionPoint> previous = entriesOf(before);
        long round = before.round() + 1;
        long clusterMillis = context.clock().millis();
        leader.change(new ArchiveCommand.BeginRound(round));
        Snapshot metadata = leader.roundSnapshot()
                .filter(begun -> begun.image().archive().round() == round)
                .filter(begun -> begun.image().archive().newest().equals(before.newest()))
                .orElseThrow(() -> new Refused(ErrorCode.CONFLICT, "another broker has continued the backup"));
        CaptureCalls calls = new CaptureCalls(brokers, metadata.image(), previous, repacking.getAndSet(Repacking.NONE));

        PackWriter packs = new PackWriter(context, before.id(), round);
        PackExtent.Builder snapshot = packs.add(SnapshotFile.encode(metadata));
        packs.flush();
        List<CaptureReport> reports = calls.await(() -> leader.term().isPresent());
        Waits.resultOf(leader.readBarrier());
        PointAssembly.Assembled assembled = PointAssembly.of(metadata, previous, reports, leader.groups());

        PointName name = new PointName(
                round,
                before.newest().map(PointName::round).orElse(0L),
                clusterMillis,
                context.clock().toWallMillis(clusterMillis),
                assembled.missed().isEmpty(),
                assembled.root() || !known.equals(before.newest()));
        Point point = Point.newBuilder()
                .setMetadata(snapshot)
                .addAllPartitions(assembled.partitions())
                .build();
        context.stores()
                .own()
                .put(new ArchiveKeys(before.id()).point(name), ObjectStore.Content.of(Envelope.wrap(point)));
        leader.change(new ArchiveCommand.CommitPoint(before.id(), name));
        known = Optional.of(name);
        knownEntries = Points.entriesOf(point);
        if (!name.complete()) {
            throw new IOException("point " + round + " lacks the latest records of some partitions ("
                    + assembled.missed().size()
                    + "), such as " + assembled.missed().get(0) + "; "
                    + calls.problem().orElse("check 'flotilla cluster status'"));
        }
    }

    /** Without the previous point, everything that is not archived is uploaded again. */
    private Map<PartitionId, PartitionPoint> entriesOf(ArchiveState state) throws IOException {
        if (!known.equals(state.newest())) {
            known = Optional.empty();
            knownEntries = Map.of();
            try {
                if (state.newest().isPresent()) {
                    knownEntries = Points.entriesOf(
                            context.objects().point(state.id(), state.newest().get()));
                    known = state.newest();
                }
            } catch (DamagedObject lost) {
                LOG.error("the next restore point is made without the previous one: {}", lost.getMessage());
            }
        }
        return knownEntries;
    }
}

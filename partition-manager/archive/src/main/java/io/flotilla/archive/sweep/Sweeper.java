package io.flotilla.archive.sweep;

import io.flotilla.archive.backup.Repacking;
import io.flotilla.archive.context.ArchiveContext;
import io.flotilla.archive.context.MetadataLeader;
import io.flotilla.archive.context.Problems;
import io.flotilla.archive.context.Waits;
import io.flotilla.archive.store.DirectoryStore;
import io.flotilla.archive.store.StoreException;
import io.flotilla.archive.store.StoreUrl;
import io.flotilla.metadata.archive.ArchiveCommand;
import io.flotilla.metadata.archive.PointName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Expires restore points and sweeps the archive, while this broker leads the metadata. Threading: one thread, which may block. */
public final class Sweeper {
    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);
    private static final String SUBJECT = "the cluster";

    private final ArchiveContext context;
    private final MetadataLeader leader;
    private final Consumer<Repacking> coordinator;
    private long dueNanos = System.nanoTime();

    /** The newest point when this broker became the leader. */
    private Optional<PointName> inherited = Optional.empty();

    private long term = -1;

    public Sweeper(ArchiveContext context, MetadataLeader leader, Consumer<Repacking> coordinator) {
        this.context = context;
        this.leader = leader;
        this.coordinator = coordinator;
    }

    /** Sweeps if that is due. It waits for a point of the current term, before which the coordinator has checked for a rollback. */
    public void tick() {
        long current = leader.term().orElse(-1);
        Optional<PointName> newest = leader.image().archive().newest();
        if (current != term) {
            term = current;
            inherited = newest;
            context.problems().succeeded(Problems.Activity.SWEEP, SUBJECT);
        }
        if (current < 0 || newest.isEmpty() || newest.equals(inherited) || System.nanoTime() - dueNanos < 0) {
            return;
        }
        Duration delay = context.settings().sweepInterval();
        try {
            sweep();
            context.problems().succeeded(Problems.Activity.SWEEP, SUBJECT);
        } catch (IOException | RuntimeException failed) {
            delay = Collections.min(List.of(delay, RETRY_DELAY));
            if (leader.term().equals(OptionalLong.of(term))
                    && !Thread.currentThread().isInterrupted()) {
                context.problems().failed(Problems.Activity.SWEEP, SUBJECT, failed);
            }
        }
        dueNanos = System.nanoTime() + delay.toNanos();
    }

    private void sweep() throws IOException {
        String archive = leader.image().archive().id();
        context.objects().requireIdentity(archive);
        List<PointName> listed = context.objects().listPoints(archive);
        Waits.resultOf(leader.readBarrier());
        long round = leader.image().archive().round();
        if (listed.stream().anyMatch(point -> point.round() > round)) {
            throw new StoreException("archive " + archive + " has points after this cluster's round " + round
                    + "; stop any copy of this cluster, which writes to the same archive");
        }
        long keptFromMillis =
                context.clock().millis() - context.settings().retention().toMillis();
        long firstKept = listed.stream()
                .filter(point -> point.clusterMillis() >= keptFromMillis)
                .mapToLong(PointName::round)
                .min()
                .orElse(round);
        leader.change(new ArchiveCommand.ExpirePoints(archive, firstKept));
        long deleted = new Sweep(context, leader, leader.image(), coordinator).run();
        if (context.settings().url().orElseThrow() instanceof StoreUrl.Directory directory) {
            new DirectoryStore(directory.path()).deleteAbandonedFiles(Instant.now());
        }
        LOG.debug("swept the archive archive={} deleted={}", archive, deleted);
    }
}

package io.flotilla.raftlog.partition.repair;

import io.flotilla.raftlog.catchup.ReplicaDigests;
import io.flotilla.raftlog.catchup.ReplicaSource;
import io.flotilla.raftlog.catchup.plan.DigestVote;
import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.catchup.plan.Throttler;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.compaction.RecordsDigest;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.segment.CleanedRange;
import io.flotilla.raftlog.segment.CorruptLog;
import io.flotilla.raftlog.segment.SegmentDescription;
import io.flotilla.raftlog.segment.SegmentVerifier;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically reads all closed segments at a limited rate to detect corruption. It checks the CRC-32C of every batch
 * and that offsets are contiguous. Because batch checksums do not cover everything, it also checks that each file is
 * unchanged since the last pass and matches a majority of the replicas. Compacted segments are compared by their
 * records, since their bytes can differ. A replica with a damaged segment fails, so that it stops before a consumer
 * reads the damage. The closed files of Raft logs are verified too, one whole group at a time.
 *
 * <p>Threading: runs on its own thread; any thread may call {@link #close}.
 */
public final class Scrubber implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Scrubber.class);

    /** Shorter than the interval, or a broker that restarts more often than that would never scrub. */
    private static final Duration INITIAL_DELAY = Duration.ofMinutes(10);

    private final Supplier<List<Scrubbable>> replicas;
    private final ReplicaSource others;
    private final LogCheck logs;
    private final Collection<GroupId> otherGroups;
    private final ScrubSettings settings;
    private final Throttler throttler;
    private final ScrubProgress progress;
    private final SteadyClock clock;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Reads the closed files of a group's Raft log; a damaged one stops its member. */
    public interface LogCheck {
        void verify(GroupId group) throws IOException;
    }

    /** @param otherGroups groups that are not partitions, whose Raft logs are also verified */
    public Scrubber(
            Supplier<List<Scrubbable>> replicas,
            ReplicaSource others,
            LogCheck logs,
            Collection<GroupId> otherGroups,
            ScrubSettings settings,
            ScrubProgress progress,
            SteadyClock clock) {
        this.replicas = replicas;
        this.others = others;
        this.logs = logs;
        this.otherGroups = otherGroups;
        this.settings = settings;
        this.progress = progress;
        this.clock = clock;
        this.throttler = new Throttler(settings.bytesPerSecond(), System.nanoTime());
    }

    public void start() {
        Thread thread = new Thread(this::run, "flotilla-scrub");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            long waitMillis = Math.min(settings.interval().toMillis(), INITIAL_DELAY.toMillis());
            while (!closed.await(waitMillis, TimeUnit.MILLISECONDS)) {
                for (Scrubbable replica : replicas.get()) {
                    scrub(replica);
                }
                otherGroups.forEach(this::verifyLog);
                progress.roundEnded(clock.toWallMillis(clock.millis()));
                waitMillis = settings.interval().toMillis();
            }
        } catch (InterruptedException | InterruptedIOException stopped) {
            log.debug("scrubbing ended");
        }
    }

    private void scrub(Scrubbable replica) throws InterruptedIOException {
        try {
            verifySegments(replica);
            verifyLog(replica.groupId());
        } catch (RuntimeException | Error bug) { // the other replicas and the next pass must still run
            log.error("could not scrub a replica, retrying in the next pass partition={}", replica.name(), bug);
        }
    }

    private void verifySegments(Scrubbable replica) throws InterruptedIOException {
        List<SegmentSummary> appended = new ArrayList<>();
        RecordsDigest.Builder records = new RecordsDigest.Builder();
        CleanedRange cleaned = replica.cleaned();
        for (SegmentDescription segment : replica.closedSegments()) {
            Path file = replica.directory().resolve(SegmentVerifier.nameOf(segment.baseOffset()));
            try {
                SegmentSummary summary = checked(file, segment, cleaned.compactionOf(segment.baseOffset()), records);
                if (!replica.hasFilesOf(cleaned)) {
                    break; // compaction has just read and written them
                }
                requireUnchanged(replica, file, summary);
                if (summary.compaction() == 0) {
                    appended.add(summary);
                }
            } catch (InterruptedIOException ended) {
                throw ended;
            } catch (IOException damaged) {
                boolean isBack = damaged instanceof NoSuchFileException && Files.exists(file);
                if (!isBack
                        && replica.hasFilesOf(cleaned)
                        && replica.closedSegments().contains(segment)) { // otherwise it was trimmed or replaced
                    replica.failed(damaged);
                    return;
                }
            }
        }
        Optional<RecordsDigest> compacted =
                replica.hasFilesOf(cleaned) ? records.build(cleaned.number(), cleaned.upTo()) : Optional.empty();
        compacted.ifPresent(replica::recordDigest);
        try {
            compare(replica, appended, compacted);
        } catch (CorruptLog outvoted) {
            replica.failed(outvoted);
        }
    }

    private void verifyLog(GroupId group) {
        try {
            logs.verify(group);
        } catch (IOException damaged) { // its member has been stopped for this reason
            log.error("the Raft log of a group is damaged or cannot be read group={}: {}", group, damaged.toString());
        }
    }

    private SegmentSummary checked(
            Path file, SegmentDescription segment, long compaction, RecordsDigest.Builder records) throws IOException {
        SegmentVerifier.Checked checked =
                SegmentVerifier.check(file, segment.baseOffset(), segment.bytes(), this::await, batch -> {
                    if (compaction > 0) { // decompressed bytes count against the rate, which bounds the CPU time too
                        await(Math.max(0, records.add(batch) - batch.sizeInBytes()));
                    }
                });
        if (checked.endOffset() != segment.endOffset()) {
            throw new CorruptLog("segment " + file + " is corrupt: it ends with offset " + checked.endOffset()
                    + ", expected " + segment.endOffset());
        }
        progress.checked(segment.bytes());
        return new SegmentSummary(segment.baseOffset(), segment.bytes(), checked.crc(), compaction);
    }

    private static void requireUnchanged(Scrubbable replica, Path file, SegmentSummary now) throws CorruptLog {
        Optional<SegmentSummary> before = replica.recordDigest(file, now);
        if (before.isPresent() && !before.get().equals(now)) {
            throw new CorruptLog("segment " + file + " is corrupt: its bytes have changed, " + before.get()
                    + " was read before and " + now + " now");
        }
    }

    /** Compares the checksums with those of the other replicas. */
    private void compare(Scrubbable replica, List<SegmentSummary> appended, Optional<RecordsDigest> compacted)
            throws CorruptLog {
        if (appended.isEmpty() && compacted.isEmpty()) {
            return;
        }
        Map<String, ReplicaDigests> known = others.digests(replica.groupId());
        for (SegmentSummary own : appended) {
            List<SegmentSummary> same = known.values().stream()
                    .flatMap(other -> other.segments().stream())
                    .filter(own::isOfSameFile)
                    .toList();
            vote(replica, own, same, known.keySet());
        }
        if (compacted.isPresent()) {
            List<RecordsDigest> same = known.values().stream()
                    .flatMap(other -> other.compacted().stream())
                    .filter(compacted.get()::isOfSameRecords)
                    .toList();
            vote(replica, compacted.get(), same, known.keySet());
        }
    }

    private static <D> void vote(Scrubbable replica, D own, List<D> same, Set<String> origins) throws CorruptLog {
        switch (DigestVote.of(own, same)) {
            case RIGHT -> {}
            case WRONG ->
                throw new CorruptLog("segment " + own + " of partition " + replica.name()
                        + " differs from that of most other replicas: " + origins + " have " + same.get(0));
            case UNDECIDED ->
                log.error(
                        "replicas differ and no majority shows which is right; compare them and empty the wrong one"
                                + " partition={} here={} on {}={}",
                        replica.name(),
                        own,
                        origins,
                        same);
        }
    }

    /** Waits until the rate limit allows this many bytes. */
    private void await(int bytes) throws InterruptedIOException {
        try {
            if (closed.await(throttler.reserve(bytes, System.nanoTime()), TimeUnit.NANOSECONDS)) {
                throw new InterruptedIOException("scrubbing ends");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("scrubbing was interrupted");
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}

package io.flotilla.raftlog.catchup;

import io.flotilla.raftlog.catchup.plan.CatchUpPlan;
import io.flotilla.raftlog.catchup.plan.LocalSegment;
import io.flotilla.raftlog.catchup.plan.SegmentStep;
import io.flotilla.raftlog.catchup.plan.SegmentStep.Action;
import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.io.DurableFiles;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to fetch a replica. The downloaded bytes stay on disk, so the next attempt resumes where this one
 * stopped, even from another source.
 */
final class ReplicaFetch {
    private static final Logger log = LoggerFactory.getLogger(ReplicaFetch.class);

    private final FetchRequest request;
    private final ReplicaSource.Offer offer;
    private final SegmentFetch segments;
    private final SegmentFetch.Meter meter;

    ReplicaFetch(FetchRequest request, ReplicaSource.Offer offer, int chunkBytes, SegmentFetch.Meter meter) {
        this.request = request;
        this.offer = offer;
        this.meter = meter;
        this.segments = new SegmentFetch(request.staged(), offer, chunkBytes, meter);
    }

    /**
     * @return the position of the checkpoint that is now completely staged
     * @throws IOException if the source or the disk fails
     */
    LogPosition run() throws IOException {
        ReplicaManifest manifest = offer.manifest();
        GroupId group = request.group();
        if (!manifest.group().equals(group) || manifest.position().index() < request.minIndex()) {
            throw new IOException(offer.origin() + " offers group " + manifest.group() + " at index "
                    + manifest.position().index() + ", but " + group + " at " + request.minIndex() + " was requested");
        }
        long endOffset = request.check().endOffsetOf(manifest);
        KeptPrefixCheck.require(request.staged().directory(), offer);
        request.staged().begin();
        request.staged().verified().retainOnly(manifest.segments());
        CatchUpPlan plan = CatchUpPlan.of(manifest.segments(), localSegments(manifest), manifest.known());
        log.info(
                "fetching a replica group={} from={} index={} segments={} bytes={} bytesToFetch={}",
                group,
                offer.origin(),
                manifest.position().index(),
                manifest.segments().size(),
                manifest.bytes(),
                plan.bytesToFetch());
        download(plan, endOffset);
        request.staged().complete(manifest, request.repair());
        return manifest.position();
    }

    private List<LocalSegment> localSegments(ReplicaManifest manifest) throws IOException {
        Map<Long, SegmentSummary> wanted =
                manifest.segments().stream().collect(Collectors.toMap(SegmentSummary::baseOffset, Function.identity()));
        StagedReplica staged = request.staged();
        boolean compacted = request.compacted().test(manifest);
        List<LocalSegment> local = new ArrayList<>();
        for (long base : StagedReplica.segmentsIn(staged.directory())) {
            SegmentSummary there = wanted.get(base);
            Path file = compacted && there != null ? staged.keep(base) : staged.local(base);
            int bytes = Math.toIntExact(Files.size(file));
            int crc =
                    there != null && bytes >= there.bytes() && manifest.known().isNone() ? crcOf(file, there) : 0;
            local.add(new LocalSegment(base, bytes, crc));
        }
        return local;
    }

    private int crcOf(Path file, SegmentSummary wanted) throws IOException {
        VerifiedSegments verified = request.staged().verified();
        int crc = verified.contains(file, wanted) ? wanted.crc() : SegmentVerifier.crcOf(file, wanted.bytes());
        if (crc == wanted.crc()) {
            verified.add(file, wanted);
        }
        return crc;
    }

    private void download(CatchUpPlan plan, long endOffset) throws IOException {
        List<SegmentStep> wanted = plan.steps().stream()
                .filter(step -> step.action() != Action.DELETE)
                .toList();
        StagedReplica staged = request.staged();
        staged.retainOnly(wanted.stream().map(this::stagedFileOf).collect(Collectors.toSet()));
        meter.admit(offer.manifest(), spaceNeededFor(wanted));
        for (int i = 0; i < wanted.size(); i++) {
            SegmentStep step = wanted.get(i);
            if (step.action() == Action.KEEP || staged.verified().contains(stagedFileOf(step), step.wanted())) {
                continue;
            }
            long end = segments.run(step);
            long expected = i + 1 < wanted.size() ? wanted.get(i + 1).baseOffset() : endOffset;
            if (end != expected) {
                throw new IOException("segment " + step.baseOffset() + " of " + offer.origin() + " ends with offset "
                        + end + ", but the next record has offset " + expected);
            }
            staged.verified().add(stagedFileOf(step), step.wanted());
        }
        DurableFiles.syncDirectory(staged.incoming());
    }

    private long spaceNeededFor(List<SegmentStep> steps) throws IOException {
        long bytes = 0;
        for (SegmentStep step : steps) {
            if (step.action() != Action.KEEP) {
                Path file = stagedFileOf(step);
                int from = offer.manifest().known().endIn(step.baseOffset());
                bytes += Math.max(0, step.bytes() - from - (Files.exists(file) ? Files.size(file) : 0));
                bytes += from > 0 ? step.bytes() - from : 0; // the installation copies a suffix
            }
        }
        return bytes;
    }

    private Path stagedFileOf(SegmentStep step) {
        return step.action() == Action.KEEP
                ? request.staged().kept(step.baseOffset())
                : request.staged().incoming(step.baseOffset(), offer.manifest().known());
    }
}

package io.flotilla.raftlog.catchup.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The steps that make a replica's segments equal to those of another replica.
 *
 * <p>Segments hold only committed batches and roll by their content, so a lagging replica's file is normally a byte
 * prefix of the other's. That can be confirmed only by the checksum of the complete file; if it differs,
 * {@link SegmentStep#asFullFetch} is the fallback.
 *
 * @param steps one for each wanted and each local segment, by base offset
 */
public record CatchUpPlan(List<SegmentStep> steps) {
    public CatchUpPlan {
        steps = List.copyOf(steps);
    }

    /**
     * @param wanted in any order, no base offset twice
     * @param local  likewise
     */
    public static CatchUpPlan of(List<SegmentSummary> wanted, List<LocalSegment> local) {
        Map<Long, LocalSegment> byBase =
                local.stream().collect(Collectors.toMap(LocalSegment::baseOffset, Function.identity()));
        List<SegmentStep> steps = new ArrayList<>();
        for (SegmentSummary segment : wanted) {
            LocalSegment here = byBase.remove(segment.baseOffset());
            steps.add(here == null || here.bytes() == 0 ? SegmentStep.fetch(segment) : step(segment, here));
        }
        byBase.values().forEach(unwanted -> steps.add(SegmentStep.delete(unwanted)));
        steps.sort(Comparator.comparingLong(SegmentStep::baseOffset));
        return new CatchUpPlan(steps);
    }

    private static SegmentStep step(SegmentSummary wanted, LocalSegment here) {
        if (here.bytes() < wanted.bytes()) {
            return SegmentStep.extend(wanted, here.bytes());
        }
        if (here.comparedCrc() != wanted.crc()) {
            return SegmentStep.fetch(wanted);
        }
        return here.bytes() == wanted.bytes() ? SegmentStep.keep(wanted) : SegmentStep.extend(wanted, wanted.bytes());
    }

    /** Returns a plan that copies the local files which this one keeps in place, for a replica whose compaction may replace them meanwhile. */
    public CatchUpPlan copying() {
        return new CatchUpPlan(steps.stream()
                .map(step -> step.action() == SegmentStep.Action.KEEP
                        ? SegmentStep.extend(
                                new SegmentSummary(step.baseOffset(), step.bytes(), step.crc()), step.bytes())
                        : step)
                .toList());
    }

    /** Returns the bytes to fetch if every local prefix is correct. */
    public long bytesToFetch() {
        return steps.stream().mapToLong(SegmentStep::bytesToFetch).sum();
    }
}

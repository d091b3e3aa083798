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
 * <p>Only committed batches are copied, and segments roll by their content, so a lagging replica's file is normally a byte
 * prefix of the other's. That can be confirmed only by the checksum of the complete file; if it differs,
 * {@link SegmentStep#asFullFetch} is the fallback.
 *
 * @param steps one for each wanted segment and, unless a prefix is known, each local one, by base offset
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

    /**
     * Like {@link #of(List, List)}, but trusts a prefix instead of comparing checksums, unless it is empty.
     *
     * @throws IllegalArgumentException if the segments on both sides do not have that prefix
     */
    public static CatchUpPlan of(List<SegmentSummary> wanted, List<LocalSegment> local, KnownPrefix known) {
        if (known.isNone()) {
            return of(wanted, local);
        }
        Map<Long, Integer> sizes =
                local.stream().collect(Collectors.toMap(LocalSegment::baseOffset, LocalSegment::bytes));
        return new CatchUpPlan(wanted.stream()
                .map(segment -> step(segment, sizes.getOrDefault(segment.baseOffset(), 0), known))
                .toList());
    }

    private static SegmentStep step(SegmentSummary wanted, int localBytes, KnownPrefix known) {
        int reused = known.endIn(wanted.baseOffset());
        boolean covered = known.covers(wanted.baseOffset());
        if (covered ? localBytes != wanted.bytes() : Math.min(localBytes, wanted.bytes()) < reused) {
            throw new IllegalArgumentException("segment " + wanted.baseOffset() + " has " + localBytes
                    + " bytes here and " + wanted.bytes() + " at the source, though both should have " + known);
        }
        return covered
                ? SegmentStep.keep(wanted)
                : reused > 0 ? SegmentStep.extend(wanted, reused) : SegmentStep.fetch(wanted);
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

    /** Returns the bytes to fetch if every local prefix is correct. */
    public long bytesToFetch() {
        return steps.stream().mapToLong(SegmentStep::bytesToFetch).sum();
    }
}

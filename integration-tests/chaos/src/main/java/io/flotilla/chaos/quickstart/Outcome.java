package io.flotilla.chaos.quickstart;

import io.flotilla.cluster.SegmentDigests.PartitionDigests;
import java.util.List;
import java.util.SortedMap;

/**
 * What the demonstration found.
 *
 * @param leadersBefore partitions led by each broker before the kill
 * @param leadersWithout the same while the killed broker was down
 * @param leadersAfter  the same at the end
 */
record Outcome(
        LineHistory.Tally lines,
        int killedBroker,
        SortedMap<Integer, Integer> leadersBefore,
        SortedMap<Integer, Integer> leadersWithout,
        SortedMap<Integer, Integer> leadersAfter,
        List<PartitionDigests> digests) {

    /** Everything acknowledged and stored as it was sent, and alike on all replicas. */
    boolean passed() {
        return lines.passed() && digests.stream().allMatch(PartitionDigests::identical) && segmentBytes() > 0;
    }

    private long segmentBytes() {
        return digests.stream()
                .flatMap(partition -> partition.replicas().values().stream())
                .mapToLong(replica -> replica.bytes())
                .sum();
    }
}

package io.flotilla.broker.peer.files;

import io.flotilla.broker.internal.v1.CompactedDigest;
import io.flotilla.broker.internal.v1.DescribeSegmentsResponse;
import io.flotilla.broker.internal.v1.SegmentDigest;
import io.flotilla.raftlog.catchup.ReplicaDigests;
import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.compaction.RecordsDigest;
import java.util.List;
import java.util.Optional;

/** Converts a replica's digests to and from the response of {@code DescribeSegments}. */
final class DigestMessages {
    private DigestMessages() {}

    static DescribeSegmentsResponse encode(ReplicaDigests digests) {
        DescribeSegmentsResponse.Builder response = DescribeSegmentsResponse.newBuilder();
        for (SegmentSummary segment : digests.segments()) {
            response.addSegments(SegmentDigest.newBuilder()
                    .setBaseOffset(segment.baseOffset())
                    .setBytes(segment.bytes())
                    .setCrc(segment.crc())
                    .setCompaction(segment.compaction()));
        }
        digests.compacted()
                .ifPresent(records -> response.setCompacted(CompactedDigest.newBuilder()
                        .setCompaction(records.compaction())
                        .setFromOffset(records.fromOffset())
                        .setCrc(records.crc())));
        return response.build();
    }

    static ReplicaDigests decode(DescribeSegmentsResponse response) {
        List<SegmentSummary> segments = response.getSegmentsList().stream()
                .map(known -> new SegmentSummary(
                        known.getBaseOffset(), known.getBytes(), known.getCrc(), known.getCompaction()))
                .toList();
        CompactedDigest records = response.getCompacted();
        return new ReplicaDigests(
                segments,
                response.hasCompacted()
                        ? Optional.of(
                                new RecordsDigest(records.getCompaction(), records.getFromOffset(), records.getCrc()))
                        : Optional.empty());
    }
}

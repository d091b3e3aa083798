package io.flotilla.client.group;

import io.flotilla.client.CommittedOffset;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.v1.CommitOffsetsRequest;
import io.flotilla.protocol.v1.OffsetToCommit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds the requests of an offset commit, each within the coordinator's limit on partitions. */
final class CommitRequests {
    /** The limit that every broker accepts, which is used until the coordinator reports its own. */
    static final int PARTITIONS_MAX = 1_000;

    private CommitRequests() {}

    /** @param sequence the commit's sequence number; all its requests share it, because they are sent concurrently */
    static List<CommitOffsetsRequest> of(
            String group,
            OffsetCommitter.Committer committer,
            long sequence,
            Map<TopicPartition, CommittedOffset> offsets) {
        List<CommitOffsetsRequest> calls = new ArrayList<>();
        CommitOffsetsRequest.Builder call = begin(group, committer, sequence);
        for (Map.Entry<TopicPartition, CommittedOffset> entry : offsets.entrySet()) {
            if (call.getOffsetsCount() == committer.callPartitionsMax()) {
                calls.add(call.build());
                call = begin(group, committer, sequence);
            }
            call.addOffsets(offset(committer, entry.getKey(), entry.getValue()));
        }
        calls.add(call.build());
        return calls;
    }

    private static CommitOffsetsRequest.Builder begin(
            String group, OffsetCommitter.Committer committer, long sequence) {
        return CommitOffsetsRequest.newBuilder()
                .setGroup(group)
                .setMemberId(committer.memberId())
                .setMemberEpoch(committer.memberEpoch())
                .setSequence(sequence);
    }

    private static OffsetToCommit offset(
            OffsetCommitter.Committer committer, TopicPartition partition, CommittedOffset committed) {
        OffsetToCommit.Builder offset = OffsetToCommit.newBuilder()
                .setPartition(WirePartition.toProto(partition))
                .setOffset(committed.offset())
                .setMetadata(committed.metadata());
        Assignment.Ownership ownership = committer.held().get(partition);
        if (ownership != null) {
            offset.setTopicId(ownership.topicId());
        }
        committed.leaderEpoch().ifPresent(offset::setLeaderEpoch);
        return offset.build();
    }
}

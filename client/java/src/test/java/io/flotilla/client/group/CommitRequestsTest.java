package io.flotilla.client.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.CommittedOffset;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.v1.CommitOffsetsRequest;
import io.flotilla.protocol.v1.OffsetToCommit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommitRequestsTest {
    @Test
    void shouldCarryNoMoreThanTheCoordinatorTakes() {
        Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
        for (int p = 0; p < 7; p++) {
            offsets.put(new TopicPartition("orders", p), CommittedOffset.of(p));
        }

        List<CommitOffsetsRequest> calls =
                CommitRequests.of("billing", new OffsetCommitter.Committer("m-1", 4, Map.of(), 3), 9, offsets);

        assertThat(calls).extracting(CommitOffsetsRequest::getOffsetsCount).containsExactly(3, 3, 1);
        assertThat(calls).allSatisfy(call -> {
            assertThat(call.getMemberId()).isEqualTo("m-1");
            assertThat(call.getMemberEpoch()).isEqualTo(4);
            assertThat(call.getSequence()).isEqualTo(9);
        });
    }

    @Test
    void shouldNameTheTopicThatTheOffsetsAreOf() {
        TopicPartition held = new TopicPartition("orders", 0);
        var committer = new OffsetCommitter.Committer("m-1", 4, Map.of(held, new Assignment.Ownership("0a", 2)), 10);

        List<CommitOffsetsRequest> calls =
                CommitRequests.of("billing", committer, 1, Map.of(held, CommittedOffset.of(5)));

        assertThat(calls.get(0).getOffsetsList())
                .extracting(OffsetToCommit::getTopicId)
                .containsExactly("0a");
    }
}

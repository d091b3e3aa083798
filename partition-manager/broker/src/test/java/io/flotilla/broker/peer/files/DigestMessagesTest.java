package io.flotilla.broker.peer.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.catchup.ReplicaDigests;
import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.compaction.RecordsDigest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DigestMessagesTest {
    private static final List<SegmentSummary> SEGMENTS = List.of(new SegmentSummary(1, 2, -3, 4));

    @Test
    void shouldCarryTheDigestOfCompactedRecords() {
        ReplicaDigests digests = new ReplicaDigests(SEGMENTS, Optional.of(new RecordsDigest(4, 1, -5)));

        assertThat(DigestMessages.decode(DigestMessages.encode(digests))).isEqualTo(digests);
    }

    @Test
    void shouldNotInventADigestForABrokerThatSendsNone() {
        ReplicaDigests digests = new ReplicaDigests(SEGMENTS, Optional.empty());

        assertThat(DigestMessages.decode(DigestMessages.encode(digests))).isEqualTo(digests);
    }
}

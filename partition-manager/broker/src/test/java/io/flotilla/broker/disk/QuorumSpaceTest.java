package io.flotilla.broker.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.BrokerStatus;
import io.flotilla.metadata.Endpoint;
import io.flotilla.metadata.FeatureLevels;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumSpaceTest {
    /** Each letter is a voter: F has a full disk, S has space, and D is down. */
    @ParameterizedTest
    @CsvSource({
        "F, false, true",
        "FS, false, true",
        "FF, true, true",
        "FSS, false, false",
        "FSD, false, true",
        "FFS, true, true",
        "FFSSS, false, false",
        "FFFSS, true, true"
    })
    void shouldRefuseAppendsOnlyIfSeveralFullDisksLeaveNoMajority(String voters, boolean refuses, boolean needsFirst) {
        List<BrokerRegistration> brokers = IntStream.range(0, voters.length())
                .mapToObj(id -> broker(id, voters.charAt(id)))
                .toList();
        List<PeerId> peers = brokers.stream().map(BrokerRegistration::peerId).toList();
        Topic topic = new Topic(
                new UUID(1, 1), "t", peers.size(), Map.of(), List.of(PartitionAssignment.leaderless(0, peers)));
        MetadataImage image = MetadataImage.of("c", 1, 0, brokers, List.of(topic));

        assertThat(QuorumSpace.refusal(image, topic.partitionId(0)).isPresent()).isEqualTo(refuses);
        assertThat(QuorumSpace.dependsOn(peers.get(0), image, topic.partitionId(0)))
                .isEqualTo(needsFirst);
    }

    private static BrokerRegistration broker(int id, char state) {
        Endpoint address = new Endpoint("127.0.0.1", 1);
        BrokerStatus status = state == 'D'
                ? new BrokerStatus(false, false, true, 1_000)
                : BrokerStatus.IN_SERVICE.withDiskFull(state == 'F');
        return new BrokerRegistration(id, "d", address, address, "", 0, 0, FeatureLevels.SUPPORTED, status);
    }
}

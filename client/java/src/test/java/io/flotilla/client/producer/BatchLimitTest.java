package io.flotilla.client.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.metadata.TopicMetadata;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BatchLimitTest {
    private final BatchLimit limit = new BatchLimit(topic(1, Map.of(BatchLimit.SETTING, "50000")));

    @Test
    void shouldFollowDescriptionsOfTheTopic() {
        assertThat(limit.batchBytesMax()).isEqualTo(50_000);

        limit.described(topic(2, Map.of(BatchLimit.SETTING, "20000")));
        assertThat(limit.batchBytesMax()).isEqualTo(20_000);

        limit.described(topic(3, Map.of()));
        assertThat(limit.batchBytesMax()).isEqualTo(1_048_588);

        limit.described(topic(4, Map.of("segment.bytes", "65536")));
        assertThat(limit.batchBytesMax())
                .as("no batch is larger than a segment")
                .isEqualTo(65_536);
    }

    @Test
    void shouldNotExceedWhatAPartitionAcceptsWhateverTheTopicSets() {
        limit.described(topic(2, Map.of(BatchLimit.SETTING, "2147483647")));
        assertThat(limit.recordBytesMax()).isEqualTo(16 << 20);

        limit.described(topic(3, Map.of(BatchLimit.SETTING, "2147483647", "segment.bytes", "65536")));
        assertThat(limit.recordBytesMax()).isEqualTo(65_536);
    }

    @Test
    void shouldBelieveTheLeaderUntilTheTopicIsDescribedAgain() {
        limit.setLeaderLimit(20_000);
        limit.described(topic(1, Map.of(BatchLimit.SETTING, "50000")));
        assertThat(limit.batchBytesMax()).isEqualTo(20_000);

        limit.described(topic(2, Map.of(BatchLimit.SETTING, "50000")));
        assertThat(limit.batchBytesMax()).isEqualTo(50_000);

        limit.setLeaderLimit(60_000);
        assertThat(limit.batchBytesMax()).isEqualTo(60_000);
    }

    @Test
    void shouldNotTakeTheLimitOfDecompressedBytesForThatOfBatches() {
        limit.setLeaderLimit(1_024);
        limit.onBatchTooLarge(32 * 1_024);
        assertThat(limit.batchBytesMax()).isEqualTo(1_024);

        limit.onBatchTooLarge(1_000_000);
        assertThat(limit.batchBytesMax()).isEqualTo(1_024);
    }

    /** The leader may have refused it before it heard that the limit was raised. */
    @Test
    void shouldLetTheLeaderDecideOnARecordThatTheTopicTakesByItsDescription() {
        limit.setLeaderLimit(20_000);

        assertThat(limit.recordBytesMax()).isEqualTo(50_000);
    }

    private static TopicMetadata topic(long version, Map<String, String> config) {
        return new TopicMetadata(version, "t", "id", config, List.of());
    }
}

package io.flotilla.client.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.metadata.TopicMetadata.PartitionLeader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicMetadataTest {
    private static final BrokerAddress ONE = new BrokerAddress("one", 1);
    private static final BrokerAddress TWO = new BrokerAddress("two", 2);

    @Test
    void shouldBelieveTheHigherEpoch() {
        assertThat(view("id", 5, ONE).merge(view("id", 6, TWO)).leaderOf(0)).contains(TWO);
        assertThat(view("id", 5, ONE).merge(view("id", 4, TWO)).leaderOf(0)).contains(ONE);
        assertThat(view("id", 5, ONE).merge(view("id", 5, TWO)).leaderOf(0)).contains(ONE);
    }

    @Test
    void shouldTakeALeaderWhereNoneIsKnown() {
        assertThat(view("id", 5, null).merge(view("id", 5, TWO)).leaderOf(0)).contains(TWO);
    }

    @Test
    void shouldForgetALeaderThatProvedWrong() {
        TopicMetadata distrusting = view("id", 5, ONE).withoutLeader(0, ONE);

        assertThat(distrusting.leaderOf(0)).isEmpty();
        assertThat(distrusting.withLeader(0, leader(3, TWO)).leaderOf(0)).contains(TWO);
        assertThat(view("id", 5, ONE).withoutLeader(0, TWO).leaderOf(0)).contains(ONE);
    }

    @Test
    void shouldReplaceATopicThatWasRecreated() {
        assertThat(view("old", 50, ONE).merge(view("new", 1, TWO)).leaderOf(0)).contains(TWO);
    }

    @Test
    void shouldKnowNoLeaderOfPartitionsOutsideTheTopic() {
        assertThat(view("id", 5, ONE).leaderOf(1)).isEmpty();
        assertThat(view("id", 5, ONE).withLeader(7, leader(9, TWO)).leaderOf(7)).isEmpty();
    }

    @Test
    void shouldNotGoBackToAnOlderDescription() {
        TopicMetadata known = described(8, "id", "20000", 6);

        assertThat(known.merge(described(7, "id", "90000", 3))).isEqualTo(known);
        assertThat(known.merge(described(7, "deleted", "90000", 9))).isEqualTo(known);
        assertThat(known.merge(described(0, "id", "90000", 3)))
                .as("a topic never has fewer partitions again, whoever says so")
                .isEqualTo(known);
        assertThat(known.merge(described(9, "id", "90000", 6))).isEqualTo(described(9, "id", "90000", 6));
        assertThat(known.merge(described(9, "new", "90000", 1))).isEqualTo(described(9, "new", "90000", 1));
    }

    @Test
    void shouldHearOfANewLeaderFromABrokerThatLagsBehind() {
        TopicMetadata lagging = new TopicMetadata(7, "t", "id", Map.of(), List.of(leader(3, TWO)));

        TopicMetadata merged = described(8, "id", "20000", 2).merge(lagging);

        assertThat(merged.leaderOf(0)).contains(TWO);
        assertThat(merged.leaderOf(1)).contains(ONE);
        assertThat(merged.metadataVersion()).isEqualTo(8);
    }

    /** Whatever the order in which the answers of a topic's history arrive, the newest one counts in the end. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldKnowTheNewestDescriptionWhateverTheOrder(long seed) {
        Random random = new Random(seed);
        List<TopicMetadata> history = new ArrayList<>();
        int partitions = 1;
        int incarnation = 0;
        for (int version = 1; version <= 50; version++) {
            boolean recreated = random.nextInt(10) == 0;
            incarnation += recreated ? 1 : 0;
            partitions = recreated ? 1 + random.nextInt(3) : partitions + random.nextInt(3);
            history.add(described(version, "id" + incarnation, Integer.toString(random.nextInt()), partitions));
        }
        List<TopicMetadata> arriving = new ArrayList<>(history);
        Collections.shuffle(arriving, random);

        TopicMetadata known = arriving.get(0);
        for (TopicMetadata heard : arriving) {
            TopicMetadata merged = known.merge(heard);
            assertThat(merged.metadataVersion())
                    .as("seed %d", seed)
                    .isEqualTo(Math.max(known.metadataVersion(), heard.metadataVersion()));
            known = merged;
        }

        assertThat(known).as("seed %d", seed).isEqualTo(history.get(49));
    }

    private static TopicMetadata described(long version, String id, String batchBytesMax, int partitionCount) {
        return new TopicMetadata(
                version,
                "t",
                id,
                Map.of("max.message.bytes", batchBytesMax),
                Collections.nCopies(partitionCount, leader(1, ONE)));
    }

    private static TopicMetadata view(String id, int epoch, @org.jspecify.annotations.Nullable BrokerAddress leader) {
        return new TopicMetadata(0, "t", id, Map.of(), List.of(leader(epoch, leader)));
    }

    private static PartitionLeader leader(int epoch, @org.jspecify.annotations.Nullable BrokerAddress leader) {
        return new PartitionLeader(epoch, Optional.ofNullable(leader));
    }
}

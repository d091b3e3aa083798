package io.flotilla.client.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.metadata.TopicMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TopicIdTrackerTest {
    private final TopicIdTracker topic = new TopicIdTracker(view(5, "first"), 100);

    @Test
    void shouldFollowToATopicThatWasRecreatedAndNeverBack() {
        assertThat(topic.follow(view(6, "first"))).isFalse();
        assertThat(topic.follow(view(7, "second"))).isTrue();
        assertThat(topic.follow(view(6, "first")))
                .as("a broker that lags behind")
                .isFalse();
        assertThat(topic.topicId()).isEqualTo("second");
    }

    @Test
    void shouldBelieveDenialsOnceTheyHaveGoneOnForLong() {
        assertThat(topic.notFound(1_000, Optional.empty())).isFalse();
        assertThat(topic.notFound(1_099, Optional.empty())).isFalse();
        topic.confirmed();
        assertThat(topic.notFound(1_100, Optional.empty())).isFalse();
        assertThat(topic.notFound(1_200, Optional.empty())).isTrue();

        assertThat(topic.follow(view(1, "of a cluster that was wiped"))).isTrue();
        assertThat(topic.notFound(1_300, Optional.empty())).isFalse();
    }

    @Test
    void shouldWaitForTheDescriptionOfASuccessorThatALeaderNames() {
        assertThat(topic.notFound(1_000, Optional.of("second"))).isFalse();
        assertThat(topic.notFound(2_000, Optional.of("second"))).isFalse();
        assertThat(topic.follow(view(1, "first"))).isFalse();
        assertThat(topic.follow(view(1, "second")))
                .as("a leader and a description agree")
                .isTrue();

        assertThat(topic.notFound(3_000, Optional.of("third"))).isFalse();
        assertThat(topic.notFound(6_000_000_000L, Optional.of("second"))).isTrue();
    }

    private static TopicMetadata view(long version, String id) {
        return new TopicMetadata(version, "t", id, Map.of(), List.of());
    }
}

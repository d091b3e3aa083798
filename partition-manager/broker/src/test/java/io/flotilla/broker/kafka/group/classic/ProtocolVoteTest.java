package io.flotilla.broker.kafka.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProtocolVoteTest {
    @Test
    void shouldChooseWhatMostLikeBestAmongWhatAllKnow() {
        assertThat(ProtocolVote.of(List.of(List.of("a", "b", "c"), List.of("c", "b"), List.of("c", "b"))))
                .isEqualTo("c");
        assertThat(ProtocolVote.of(List.of(List.of("a", "b"), List.of("b")))).isEqualTo("b");
        assertThat(ProtocolVote.of(List.of(List.of("a", "b"), List.of("b", "a"))))
                .as("of equals the first member's favourite")
                .isEqualTo("a");
    }
}

package io.flotilla.raftlog.raft.ratis.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void shouldPauseLongerAfterEachFailureUpToABound() {
        assertThat(Backoff.pauseMillis(1, 20, 500)).isEqualTo(20);
        assertThat(Backoff.pauseMillis(2, 20, 500)).isEqualTo(40);
        assertThat(Backoff.pauseMillis(5, 20, 500)).isEqualTo(320);
        assertThat(Backoff.pauseMillis(6, 20, 500)).isEqualTo(500);
        assertThat(Backoff.pauseMillis(Integer.MAX_VALUE, 20, 500)).isEqualTo(500);
    }
}

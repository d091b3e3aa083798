package io.flotilla.raftlog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerIdTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "-", "1", "1-", "-a", "a-1", "1-a-b", "1-a b", "1-é", "+1-a"})
    void shouldRefuseAnotherForm(String value) {
        assertThatThrownBy(() -> new PeerId(value)).hasMessageContaining("<node id>-<directory id>");
    }

    @Test
    void shouldTakeDigitsLettersAndUnderscores() {
        assertThat(new PeerId("90-azAZ_09").directoryId()).isEqualTo("azAZ_09");
    }
}

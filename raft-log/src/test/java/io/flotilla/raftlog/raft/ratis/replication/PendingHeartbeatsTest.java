package io.flotilla.raftlog.raft.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

class PendingHeartbeatsTest {
    @Test
    void shouldKeepTheSendTimesOfTheLastHeartbeats() {
        PendingHeartbeats heartbeats = new PendingHeartbeats();
        List<Timestamp> sent =
                IntStream.range(0, 320).mapToObj(Timestamp::valueOf).toList();
        for (int call = 0; call < 320; call++) {
            heartbeats.add(call, sent.get(call));
        }

        for (int call = 0; call < 320; call++) {
            assertThat(Optional.ofNullable(heartbeats.remove(call)))
                    .isEqualTo(call < 320 - 32 ? Optional.empty() : Optional.of(sent.get(call)));
        }
    }
}

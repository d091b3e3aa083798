package io.flotilla.raftlog.raft.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.raft.PeerId;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CatchUpAllowanceTest {
    private static final PeerId FOLLOWER = PeerId.of(2, "d2");

    private final CatchUpAllowance allowance = new CatchUpAllowance();

    @Test
    void shouldLastFromTheNeedForASnapshotUntilTheFollowerReachesACheckpoint() {
        assertThat(allowance.bytesAt(100, 50, Map.of(FOLLOWER, 49L))).isZero();
        assertThat(allowance.bytesAt(200, 60, Map.of(FOLLOWER, 49L))).isPositive();
        assertThat(allowance.bytesAt(300, 60, Map.of(FOLLOWER, 200L))).isPositive();
        assertThat(allowance.bytesAt(400, 60, Map.of(FOLLOWER, 400L))).isZero();
    }

    @Test
    void shouldNotGrowWhileAFollowerNeverFinishesAndEndWhenItIsSilent() {
        for (long checkpoint = 100; checkpoint < 10_000; checkpoint += 10) {
            assertThat(allowance.bytesAt(checkpoint, 50, Map.of(FOLLOWER, 0L))).isEqualTo(CatchUpAllowance.BYTES);
        }

        assertThat(allowance.bytesAt(10_000, 50, Map.of())).isZero();
    }
}

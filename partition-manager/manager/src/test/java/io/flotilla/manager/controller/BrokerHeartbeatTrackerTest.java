package io.flotilla.manager.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.manager.FakeMetadata;
import io.flotilla.metadata.MetadataCommand.ChangeMetadataVoters;
import io.flotilla.metadata.MetadataCommand.FenceBroker;
import io.flotilla.metadata.MetadataVoters;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BrokerHeartbeatTrackerTest {
    private static final long TIMEOUT = 9_000;
    private static final long WALL = 1_700_000_000_000L;

    private final FakeMetadata metadata = FakeMetadata.withThreeBrokers();
    private final BrokerHeartbeatTracker brokerHeartbeatTracker = new BrokerHeartbeatTracker();

    @BeforeEach
    void beginToLead() {
        assertThat(changeAt(0)).isEmpty();
    }

    private Optional<FenceBroker> changeAt(long nowMillis) {
        return brokerHeartbeatTracker.nextFenceChange(metadata.image(), nowMillis, WALL + nowMillis, TIMEOUT);
    }

    private void hear(long nowMillis, int... brokers) {
        for (int id : brokers) {
            brokerHeartbeatTracker.recordHeartbeat(PeerId.of(id, "d" + id), nowMillis);
        }
    }

    @Test
    void shouldFenceABrokerThatIsSilentForASessionTimeout() {
        hear(5_000, 1, 2, 3);
        hear(13_000, 1, 3);

        assertThat(changeAt(13_999)).isEmpty();
        assertThat(changeAt(14_000)).contains(new FenceBroker(2, "d2", WALL + 5_000));
    }

    @Test
    void shouldFenceNobodyWhileItMissesTheHeartbeatsOfMostVoters() {
        List<PeerId> voters = List.of(PeerId.of(1, "d1"), PeerId.of(2, "d2"), PeerId.of(3, "d3"));
        metadata.submit(new ChangeMetadataVoters(new MetadataVoters(voters, List.of())))
                .join();
        hear(2_000, 3);
        hear(9_000, 1);
        assertThat(changeAt(9_000)).isEmpty();

        hear(60_000, 1, 3);

        assertThat(changeAt(60_000)).contains(new FenceBroker(2, "d2", WALL));
    }

    @Test
    void shouldGiveBrokersNeverHeardOfASessionTimeoutToo() {
        hear(8_999, 1, 2);

        assertThat(changeAt(8_999)).isEmpty();
        assertThat(changeAt(9_000)).contains(new FenceBroker(3, "d3", WALL));
    }

    @Test
    void shouldTakeTheFenceDownWhenTheBrokerIsHeardAgain() {
        metadata.submit(new FenceBroker(2, "d2", WALL)).join();
        hear(1_000, 1, 3);
        assertThat(changeAt(1_000)).isEmpty();

        hear(1_500, 2);

        assertThat(changeAt(1_500)).contains(new FenceBroker(2, "d2", 0));
    }

    @Test
    void shouldKeepTheFenceOfABrokerThatSaidGoodbyeRightAfterItsLastSignOfLife() {
        hear(1_000, 1, 2, 3);
        metadata.submit(new FenceBroker(2, "d2", WALL + 1_001)).join();

        assertThat(changeAt(1_002)).isEmpty();
        assertThat(changeAt(1_500)).isEmpty();

        hear(3_000, 2);
        assertThat(changeAt(3_000)).as("it is back").contains(new FenceBroker(2, "d2", 0));
    }

    /** A registration ends the fence, and the first sign of life follows it. */
    @Test
    void shouldGiveABrokerThatIsBackASessionTimeoutToBeHeardOf() {
        hear(1_000, 1, 2, 3);
        metadata.submit(new FenceBroker(2, "d2", WALL + 1_001)).join();
        hear(20_000, 1, 3);
        assertThat(changeAt(20_000)).isEmpty();

        metadata.submit(new FenceBroker(2, "d2", 0)).join();

        assertThat(changeAt(20_100)).isEmpty();
        hear(29_000, 1, 3);
        assertThat(changeAt(29_000)).contains(new FenceBroker(2, "d2", WALL + 20_000));
    }

    @Test
    void shouldNotTakeAFenceDownBecauseTheLeaderIsNew() {
        metadata.submit(new FenceBroker(2, "d2", WALL)).join();
        hear(10, 1, 2, 3);
        brokerHeartbeatTracker.reset();
        hear(20, 1, 3);

        assertThat(changeAt(20)).isEmpty();
        assertThat(changeAt(1_000)).isEmpty();
    }

    @Test
    void shouldNotCountTheSignsOfLifeOfAnEarlierDirectory() {
        hear(8_000, 1, 2, 3);
        metadata.register(3, "wiped");
        assertThat(changeAt(8_500)).isEmpty();
        hear(17_000, 1, 2, 3);

        assertThat(changeAt(17_500)).contains(new FenceBroker(3, "wiped", WALL + 8_500));
    }
}

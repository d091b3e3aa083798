package io.flotilla.raftlog.raft.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.raft.ratis.replication.InFlightAppends.Sent;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

class InFlightAppendsTest {
    private final PeerBudget budget = new PeerBudget(10_000);
    private final InFlightAppends inFlightAppends = new InFlightAppends(3, 1000, budget);

    private static Sent sent(long first, long bytes) {
        return new Sent(first - 1, first, bytes, Timestamp.currentTime());
    }

    @Test
    void shouldSendOneRequestUntilTheFollowerHasAnswered() {
        inFlightAppends.add(1, sent(5, 10));
        assertThat(inFlightAppends.hasCapacity()).isFalse();

        inFlightAppends.remove(1);
        inFlightAppends.acknowledged();
        inFlightAppends.add(2, sent(6, 10));
        assertThat(inFlightAppends.hasCapacity()).isTrue();
    }

    @Test
    void shouldBoundRequestsAndBytes() {
        inFlightAppends.acknowledged();
        inFlightAppends.add(1, sent(5, 10));
        inFlightAppends.add(2, sent(6, 10));
        assertThat(inFlightAppends.hasCapacity()).isTrue();

        inFlightAppends.add(3, sent(7, 10));
        assertThat(inFlightAppends.hasCapacity()).isFalse();

        inFlightAppends.remove(1);
        assertThat(inFlightAppends.hasCapacity()).isTrue();
        inFlightAppends.add(4, sent(8, 5000));
        inFlightAppends.remove(2);
        assertThat(inFlightAppends.hasCapacity()).isFalse();
        assertThat(inFlightAppends.bytes()).isEqualTo(5010);
    }

    @Test
    void shouldTakeOneRequestHoweverLarge() {
        assertThat(inFlightAppends.hasCapacity()).isTrue();
        inFlightAppends.add(1, sent(5, 1_000_000));
        inFlightAppends.remove(1);
        assertThat(inFlightAppends.hasCapacity()).isTrue();
        assertThat(inFlightAppends.bytes()).isZero();
    }

    @Test
    void shouldKnowTheOldestAndForgetAll() {
        inFlightAppends.acknowledged();
        inFlightAppends.add(1, sent(5, 10));
        inFlightAppends.add(2, sent(6, 20));

        assertThat(inFlightAppends.oldest().orElseThrow().firstIndex()).isEqualTo(5);
        inFlightAppends.clear();
        assertThat(inFlightAppends.isEmpty()).isTrue();
        assertThat(inFlightAppends.remove(2)).isNull();
        inFlightAppends.add(3, sent(5, 10));
        assertThat(inFlightAppends.hasCapacity())
                .as("it has to prove anew that it takes entries")
                .isFalse();
    }

    @Test
    void shouldTakeFromTheBudgetExactlyWhatIsOnItsWay() {
        var other = new InFlightAppends(3, 1000, budget);
        other.add(9, sent(1, 7));
        inFlightAppends.add(1, sent(5, 10));
        inFlightAppends.add(2, sent(6, 20));
        assertThat(budget.usedBytes()).isEqualTo(37);

        inFlightAppends.remove(1);
        assertThat(budget.usedBytes()).isEqualTo(27);
        inFlightAppends.clear();
        inFlightAppends.clear();
        inFlightAppends.remove(2);
        assertThat(budget.usedBytes()).isEqualTo(7);
    }

    @Test
    void shouldSendNoMoreAppendsThanMayBeInFlight() {
        PeerBudget budget = new PeerBudget(10_000);
        InFlightAppends inFlightAppends = new InFlightAppends(3, 1_000, budget);
        inFlightAppends.acknowledged();

        for (long call = 1; call <= 30; call++) {
            assertThat(inFlightAppends.hasCapacity()).isEqualTo(call <= 3);
            if (call > 3) {
                inFlightAppends.remove(call - 3);
            }
            inFlightAppends.add(call, new InFlightAppends.Sent(call - 1, call, 10, Timestamp.currentTime()));
        }

        assertThat(budget.usedBytes()).isEqualTo(30);
    }
}

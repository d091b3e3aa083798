package io.flotilla.raftlog.partition.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CompactionHoldTest {
    private static final long LEASE = CompactionHold.LEASE.toNanos();

    private final CompactionHold hold = new CompactionHold();

    @Test
    void shouldNotHoldForCopiesThatNoCompactionHasDisturbed() {
        hold.offered(3, 0);
        hold.offered(3, 1);
        assertThat(hold.isHeld(2)).isFalse();

        hold.offered(4, 1 + LEASE);
        assertThat(hold.isHeld(2 + LEASE)).isFalse();
    }

    @Test
    void shouldHoldAfterACompactionBetweenTwoOffersUntilTheReadsEnd() {
        hold.offered(3, 0);
        hold.offered(4, 1);
        for (int i = 1; i <= 10; i++) {
            assertThat(hold.isHeld(i * (LEASE - 1))).isTrue();
            hold.read(i * (LEASE - 1));
            hold.offered(4, i * (LEASE - 1));
        }

        assertThat(hold.isHeld(11 * LEASE)).isFalse();
    }

    @Test
    void shouldNotRenewAHoldThatHasExpired() {
        hold.offered(3, 0);
        hold.offered(4, 1);

        hold.read(1 + LEASE);

        assertThat(hold.isHeld(2 + LEASE)).isFalse();
    }
}

package io.flotilla.raftlog.partition.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommitDelayTest {
    private static final int FULL = CommitDelay.FULL_BATCH_BYTES_MIN;
    private static final long TOOK = 1_000;

    private final CommitDelay delay = new CommitDelay();

    @Test
    void shouldWaitUntilTheAcknowledgedBatchesAreReplaced() {
        delay.onCommit(2, 2 * FULL, 3, TOOK, 0);

        assertThat(delay.remainingNanos(4, 4 * FULL, 400)).isEqualTo(600);
        assertThat(delay.remainingNanos(5, 5 * FULL, 500)).isZero();
        assertThat(delay.remainingNanos(1, FULL, 500)).isZero();
    }

    @Test
    void shouldNotDelayAProducerThatWaitsForEachBatch() {
        delay.onCommit(1, FULL, 0, TOOK, 0);

        assertThat(delay.remainingNanos(1, FULL, 0)).isZero();
    }

    @Test
    void shouldNotDelaySmallBatchesOrALargeEntry() {
        delay.onCommit(5, 5 * FULL - 1, 0, TOOK, 0);
        assertThat(delay.remainingNanos(1, FULL, 0)).isZero();

        delay.onCommit(5, 5 * FULL, 0, TOOK, 0);
        delay.onBatch(FULL - 1);
        assertThat(delay.remainingNanos(1, FULL - 1, 0)).isZero();

        delay.onCommit(5, 5 * FULL, 0, TOOK, 0);
        assertThat(delay.remainingNanos(1, CommitDelay.ENOUGH_BYTES, 0)).isZero();
    }

    @Test
    void shouldLimitTheDelayAfterASlowEntry() {
        delay.onCommit(2, 2 * FULL, 0, 10 * CommitDelay.DELAY_MAX.toNanos(), 0);

        assertThat(delay.remainingNanos(1, FULL, 0)).isEqualTo(CommitDelay.DELAY_MAX.toNanos());
    }

    @Test
    void shouldDelayLessAndLessOftenWhileNoBatchesCome() {
        List<Integer> delayed = new ArrayList<>();
        for (int entry = 0; entry < 130; entry++) {
            delay.onCommit(2, 2 * FULL, 0, TOOK, 0);
            if (delay.remainingNanos(1, FULL, 0) > 0) {
                delayed.add(entry);
            }
            assertThat(delay.remainingNanos(1, FULL, TOOK)).isZero();
        }

        assertThat(delayed).containsExactly(0, 1, 3, 7, 15, 31, 63, 96, 129);
    }
}

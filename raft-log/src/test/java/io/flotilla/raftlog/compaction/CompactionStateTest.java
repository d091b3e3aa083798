package io.flotilla.raftlog.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CompactionStateTest {
    private static final CompactionState COMPACTED_UP_TO_40 = CompactionState.NONE.with(0, 40, 0, 1_000);

    @Test
    void shouldExpireTheLastTombstoneOnlyAfterAnotherRecordFollowsIt() {
        assertThat(COMPACTED_UP_TO_40.keepingLastRecord(40).agingUpTo()).isEqualTo(39);

        CompactionState later = COMPACTED_UP_TO_40.with(0, 40, 39, 2_000);

        assertThat(later.keepingLastRecord(40).agingUpTo()).isEqualTo(39);
        assertThat(later.keepingLastRecord(41)).isEqualTo(new CompactionState(later.newest(), 40, 1_000));
    }

    @Test
    void shouldNotTakeBackWhatAnOlderReleaseRemoved() {
        CompactionState emptied = COMPACTED_UP_TO_40.with(0, 40, 40, 2_000);

        assertThat(emptied.keepingLastRecord(40).agingUpTo()).isEqualTo(40);
    }
}

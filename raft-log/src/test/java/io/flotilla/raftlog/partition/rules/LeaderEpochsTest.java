package io.flotilla.raftlog.partition.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.partition.rules.LeaderEpochs.EpochEnd;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class LeaderEpochsTest {
    private static final LeaderEpochs EPOCHS =
            LeaderEpochs.NONE.with(2, 0).with(2, 5).with(5, 10).with(9, 40);

    @Test
    void shouldEndAnEpochWhereTheNextOneBegan() {
        assertThat(EPOCHS.endOf(2, 100)).contains(new EpochEnd(2, 10));
        assertThat(EPOCHS.endOf(5, 100)).contains(new EpochEnd(5, 40));
        assertThat(EPOCHS.endOf(9, 100)).contains(new EpochEnd(9, 100));
    }

    @Test
    void shouldAnswerWithTheEpochBelowForOneThatAppendedNothing() {
        assertThat(EPOCHS.endOf(4, 100)).contains(new EpochEnd(2, 10));
        assertThat(EPOCHS.endOf(12, 100)).contains(new EpochEnd(9, 100));
    }

    @Test
    void shouldAnswerWithTheLogsStartForAnEpochBeforeIt() {
        assertThat(EPOCHS.endOf(1, 100)).contains(new EpochEnd(1, 0));
        assertThat(EPOCHS.from(20).endOf(2, 100)).contains(new EpochEnd(2, 20));
        assertThat(LeaderEpochs.NONE.endOf(1, 0)).isEmpty();
    }

    @Test
    void shouldKnowTheEpochOfEachRecord() {
        assertThat(EPOCHS.at(0)).hasValue(2);
        assertThat(EPOCHS.at(9)).hasValue(2);
        assertThat(EPOCHS.at(10)).hasValue(5);
        assertThat(EPOCHS.at(1_000)).hasValue(9);
        assertThat(LeaderEpochs.NONE.at(0)).isEmpty();
    }

    @Test
    void shouldForgetEpochsThatEndBeforeTheLogsStart() {
        assertThat(EPOCHS.from(0)).isEqualTo(EPOCHS);
        assertThat(EPOCHS.from(9).starts())
                .containsExactly(new EpochEntry(2, 9), new EpochEntry(5, 10), new EpochEntry(9, 40));
        assertThat(EPOCHS.from(10).starts()).containsExactly(new EpochEntry(5, 10), new EpochEntry(9, 40));
        assertThat(EPOCHS.from(1_000).starts()).containsExactly(new EpochEntry(9, 1_000));
    }

    /** Epoch {@code n} holds the offsets from {@code 10 n} to {@code 10 n + 9}. */
    @Test
    void shouldReportNoWrongEpochAndNoTruncationAfterTenTimesTheEpochsThatItKeeps() {
        int count = 10 * LeaderEpochs.EPOCHS_MAX;
        LeaderEpochs epochs = LeaderEpochs.NONE;
        for (int epoch = 0; epoch < count; epoch++) {
            epochs = epochs.with(epoch, epoch * 10L);
        }

        int oldestKept = count - LeaderEpochs.EPOCHS_MAX;
        assertThat(epochs.starts()).hasSize(LeaderEpochs.EPOCHS_MAX);
        for (int epoch : List.of(0, 1, count / 2, oldestKept - 1, oldestKept, oldestKept + 1, count - 1)) {
            assertThat(epochs.at(epoch * 10L + 9))
                    .isEqualTo(epoch < oldestKept ? OptionalInt.empty() : OptionalInt.of(epoch));
            assertThat(epochs.endOf(epoch, count * 10L))
                    .contains(new EpochEnd(epoch, Math.max(epoch + 1, oldestKept) * 10L));
        }
    }
}

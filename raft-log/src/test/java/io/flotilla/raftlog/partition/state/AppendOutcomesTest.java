package io.flotilla.raftlog.partition.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.AppendResult;
import io.flotilla.raftlog.partition.rules.AppendOutcome;
import io.flotilla.raftlog.partition.rules.BatchMetadata;
import java.util.List;
import org.junit.jupiter.api.Test;

class AppendOutcomesTest {
    private static AppendResult resultOf(AppendOutcome appendOutcome) {
        return new AppendOutcomes(List.of(appendOutcome), 4, 1_000).resultOf(0);
    }

    @Test
    void shouldTellWhereABatchStands() {
        assertThat(resultOf(new AppendOutcome.Accepted(10, 12))).isEqualTo(new AppendResult(10, 12, 4, false, 1_000));
        assertThat(resultOf(new AppendOutcome.Duplicate(new BatchMetadata(0, 3, 5, 2, 500))))
                .isEqualTo(new AppendResult(5, 7, 2, true, 500));
    }

    @Test
    void shouldNameTheSequenceThatWasExpected() {
        AppendOutcome refused = new AppendOutcome.Refusal(ErrorCode.OUT_OF_ORDER_SEQUENCE, 7, 9);

        assertThatThrownBy(() -> resultOf(refused)).isInstanceOfSatisfying(Refused.class, thrown -> {
            assertThat(thrown.code()).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE);
            assertThat(thrown.details()).containsEntry("expected_sequence", "7").containsEntry("actual_sequence", "9");
        });
    }

    @Test
    void shouldSayThatAProducerMayBeForgotten() {
        AppendOutcome refused =
                new AppendOutcome.Refusal(ErrorCode.UNKNOWN_PRODUCER, AppendOutcome.Refusal.FORGOTTEN, 9);

        assertThatThrownBy(() -> resultOf(refused))
                .hasMessageContaining("sequence 9")
                .isInstanceOfSatisfying(
                        Refused.class, thrown -> assertThat(thrown.details()).containsEntry("forgotten", "true"));
    }
}

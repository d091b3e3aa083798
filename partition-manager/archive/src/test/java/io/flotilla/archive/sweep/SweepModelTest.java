package io.flotilla.archive.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.archive.StateSpace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class SweepModelTest {
    @ParameterizedTest
    @CsvSource({"3, 1", "2, 2", "4, 0"})
    void shouldDeleteExactlyWhatNothingNeeds(int rounds, int uploads) {
        StateSpace.Result result = new SweepModel(SweepModel.Bug.NONE, rounds, uploads).explore();

        assertThat(result.violation()).isEmpty();
        assertThat(result.states()).isGreaterThan(10_000);
    }

    @ParameterizedTest
    @EnumSource(value = SweepModel.Bug.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void shouldNeedEachRule(SweepModel.Bug bug) {
        SweepModel model =
                bug == SweepModel.Bug.UNCOMMITTED_POINT_TRUSTED ? new SweepModel(bug, 4, 0) : new SweepModel(bug, 3, 1);

        assertThat(model.explore().violation().orElseThrow())
                .containsAnyOf("a needed object is gone", "a restore has lost its point");
    }
}

package io.flotilla.archive.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.archive.StateSpace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CutModelTest {
    @Test
    void shouldGiveOnlyConsistentPointsWithOneElection() {
        assertConsistent(2, 10_000);
    }

    @Test
    @Tag("long")
    void shouldGiveOnlyConsistentPointsWithTwoElections() {
        assertConsistent(3, 100_000);
    }

    private static void assertConsistent(int termMax, int statesMin) {
        StateSpace.Result result = new CutModel(CutModel.Bug.NONE, termMax).explore();

        assertThat(result.violation()).isEmpty();
        assertThat(result.states()).isGreaterThan(statesMin);
    }

    @ParameterizedTest
    @CsvSource({
        "MARKER_BEFORE_CAPTURE, the transaction is torn",
        "LEADER_NOT_CONFIRMED, an acknowledged record is lost",
        "LEADER_CHANGE_IGNORED, the transaction is torn",
        "DELETION_IGNORED, unprocessed input is lost"
    })
    void shouldNeedEachRule(CutModel.Bug bug, String violation) {
        assertThat(new CutModel(bug, 2).explore().violation().orElseThrow()).startsWith(violation);
    }
}

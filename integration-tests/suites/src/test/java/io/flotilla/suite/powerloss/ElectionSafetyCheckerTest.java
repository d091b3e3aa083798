package io.flotilla.suite.powerloss;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.run.ElectionLines.Leadership;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ElectionSafetyCheckerTest {
    private static final Leadership FIRST = new Leadership("80F53BAB8FAA", 5, "1-ac60");

    @Test
    void shouldFindASecondLeaderOfATerm() {
        List<Leadership> reigns = List.of(
                FIRST, new Leadership("80F53BAB8FAA", 6, "3-77aa"), new Leadership("80F53BAB8FAA", 5, "2-91be"));

        assertThat(ElectionSafetyChecker.violations(reigns))
                .containsExactly("group 80F53BAB8FAA term 5 had the leaders [1-ac60, 2-91be]");
    }

    @Test
    void shouldTakeTheSameLeaderFromManyBrokers() {
        assertThat(ElectionSafetyChecker.violations(List.of(FIRST, FIRST, FIRST)))
                .isEmpty();
    }

    @Test
    void shouldKeepTermsAndGroupsApart() {
        List<Leadership> reigns = List.of(
                FIRST, new Leadership("80F53BAB8FAA", 6, "2-91be"), new Leadership("1234567890AB", 5, "2-91be"));

        assertThat(ElectionSafetyChecker.violations(reigns)).isEmpty();
        assertThat(ElectionSafetyChecker.terms(reigns)).isEqualTo(3);
    }
}

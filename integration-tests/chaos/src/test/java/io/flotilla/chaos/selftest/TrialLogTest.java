package io.flotilla.chaos.selftest;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.inject.InjectedBug;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrialLogTest {
    private static final Trial CAUGHT =
            new Trial(InjectedBug.P6, true, 7, Set.of(CheckId.C5, CheckId.C1), Set.of(), "", 41);
    private static final Trial BROKEN =
            new Trial(InjectedBug.P4, false, 8, Set.of(), Set.of(), "no \"broker\"\ncame up", 2);

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    @Test
    void goesOnWhereAnEarlierSelftestEnded() throws Exception {
        TrialLog first = TrialLog.open(directory);
        first.add(CAUGHT);
        first.add(BROKEN);

        TrialLog second = TrialLog.open(directory);

        assertThat(second.trials()).containsExactly(CAUGHT, BROKEN);
        assertThat(second.has(CAUGHT.name())).isTrue();
        assertThat(second.has(Trial.name(InjectedBug.P6, false, 7))).isFalse();
    }

    @Test
    void doesBrokenTrialsAgain() throws Exception {
        TrialLog trialLog = TrialLog.open(directory);

        trialLog.add(BROKEN);

        assertThat(trialLog.has(BROKEN.name())).isFalse();
    }

    @Test
    void dropsALastLineThatWasCut() throws Exception {
        TrialLog.open(directory).add(CAUGHT);
        Files.writeString(directory.resolve(TrialLog.FILE), "{\"scenario\":\"P", StandardOpenOption.APPEND);

        TrialLog.open(directory).add(BROKEN);

        assertThat(TrialLog.open(directory).trials()).containsExactly(CAUGHT, BROKEN);
    }
}

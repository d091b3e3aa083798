package io.flotilla.suite.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static List<Schedule.Step> draw(long seed) {
        return Schedule.draw(seed, EnumSet.allOf(PairEvent.class), MINUTE);
    }

    @Test
    void shouldDependOnTheSeedAlone() {
        assertThat(draw(7)).isEqualTo(draw(7)).isNotEqualTo(draw(8));
    }

    @Test
    void shouldGiveEveryEventAShortAndALongDelayOnPartitionsOfItsOwn() {
        for (long seed = 0; seed < 200; seed++) {
            List<Schedule.Step> steps = draw(seed);

            assertThat(steps).as("seed %d", seed).map(Schedule.Step::place).doesNotHaveDuplicates();
            for (PairEvent event : PairEvent.values()) {
                assertThat(steps)
                        .as("seed %d, %s", seed, event)
                        .filteredOn(step -> step.event() == event)
                        .map(Schedule.Step::delay)
                        .allMatch(delay -> !delay.isNegative() && delay.compareTo(MINUTE) <= 0)
                        .anyMatch(delay -> delay.toSeconds() < 2)
                        .anyMatch(delay -> delay.toSeconds() >= 27);
            }
        }
    }

    /** Linux writes a dirty page back after 30 s. */
    @Test
    void shouldAlwaysPurgeAnElectionBeforeUnsyncedFilesAreWrittenBack() {
        for (long seed = 0; seed < 200; seed++) {
            assertThat(draw(seed))
                    .as("seed %d", seed)
                    .anyMatch(step -> step.event() == PairEvent.ELECTION
                            && step.isFollowedByPurge()
                            && step.delay().toSeconds() < 28);
        }
    }
}

package io.flotilla.raftlog.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster time never advances faster than real time, whatever outages and wall clocks do. */
class ClusterClockTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long START = SteadyClock.EARLIEST_MILLIS + 1_000 * DAY;

    private final Path directory;
    private long realMillis = START;
    private long wallErrorMillis;

    ClusterClockTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private ClockFile start() throws IOException {
        Clock wall = new Clock() {
            @Override
            public Instant instant() {
                return Instant.ofEpochMilli(realMillis + wallErrorMillis);
            }

            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                throw new UnsupportedOperationException();
            }
        };
        long bootMillis = realMillis;
        return ClockFile.open(directory, wall, () -> (realMillis - bootMillis) * 1_000_000);
    }

    /** Runs for a minute and then stays off for a day. */
    private void outage() throws IOException {
        try (ClockFile file = start()) {
            realMillis += MINUTE;
        }
        realMillis += DAY;
    }

    @Test
    void shouldTakeAMinuteToAgeAMinuteAfterADayWithoutPower() throws IOException {
        outage();

        try (ClockFile file = start()) {
            long stamp = file.clock().millis();
            realMillis += MINUTE;

            assertThat(file.clock().millis() - stamp).isEqualTo(MINUTE);
        }
    }

    @Test
    void shouldGainNoTimeByRestartingWhileTheWallClockIsAhead() throws IOException {
        outage();

        for (int restart = 0; restart < 10; restart++) {
            try (ClockFile file = start()) {
                assertThat(file.clock().millis()).isEqualTo(START + MINUTE);
            }
            realMillis += 5_000;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"P30D", "-P30D", "-P20000D"})
    void shouldIgnoreAWallClockThatJumps(Duration jump) throws IOException {
        try (ClockFile file = start()) {
            wallErrorMillis = jump.toMillis();
            realMillis += DAY;

            assertThat(file.clock().millis()).isEqualTo(START + DAY);
        }
        try (ClockFile file = start()) {
            assertThat(file.clock().millis()).isEqualTo(START + DAY);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"P7D", "-P7D"})
    void shouldContinueWithThePreviousLeadersTimeWhateverItsOwnWallClockSays(Duration error) throws IOException {
        wallErrorMillis = error.toMillis();

        try (ClockFile file = start()) {
            file.clock().follow(START);
            realMillis += DAY;

            assertThat(file.clock().millis()).isEqualTo(START + DAY);
        }
    }

    @Test
    void shouldCorrectItselfOnlyByWhatTheRoundTripCannotExplain() throws IOException {
        try (ClockFile file = start()) {
            ClusterClock clock = file.clock();

            clock.follow(START - 1_500, Duration.ofSeconds(2));
            assertThat(clock.millis()).isEqualTo(START);

            clock.follow(START - 5_000, Duration.ofSeconds(2));
            assertThat(clock.millis()).isEqualTo(START - 3_000);

            clock.follow(START + DAY, Duration.ofSeconds(2));
            assertThat(clock.millis()).isEqualTo(START + DAY);
        }
    }

    @Test
    void shouldShowTimesFromBeforeAndAfterOutagesAsWallClockTimes() throws IOException {
        outage();
        outage();

        try (ClockFile file = start()) {
            ClusterClock clock = file.clock();

            assertThat(clock.toWallMillis(START + 1)).isEqualTo(START + 1);
            assertThat(clock.toWallMillis(START + MINUTE + 1)).isEqualTo(START + MINUTE + DAY + 1);
            assertThat(clock.toWallMillis(clock.millis() + MINUTE)).isEqualTo(realMillis + MINUTE);
            assertThat(clock.toWallMillis(Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
        }
    }

    @Test
    void shouldShowTimesUnchangedWhenOnlyThisBrokerWasDown() throws IOException {
        outage();

        try (ClockFile file = start()) {
            realMillis += 20_000;
            file.save();
            file.clock().follow(realMillis);

            assertThat(file.clock().toWallMillis(START + MINUTE + 1)).isEqualTo(START + MINUTE + 1);
            assertThat(file.clock().toWallMillis(realMillis)).isEqualTo(realMillis);
        }
    }

    @Test
    void shouldKeepItsTimeWhenACopyChangesTheModificationTime() throws IOException {
        outage();
        Files.setLastModifiedTime(directory.resolve("clock"), FileTime.fromMillis(realMillis));

        try (ClockFile file = start()) {
            assertThat(file.clock().millis()).isEqualTo(START + MINUTE);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 512})
    void shouldUseTheModificationTimeOfAFileThatIsEmptyOrDamaged(int bytes) throws IOException {
        Path clock = Files.write(directory.resolve("clock"), new byte[bytes]);
        Files.setLastModifiedTime(clock, FileTime.fromMillis(START - DAY));

        try (ClockFile file = start()) {
            assertThat(file.clock().millis()).isEqualTo(START - DAY);
            realMillis += MINUTE;
        }

        assertThat(Files.getLastModifiedTime(clock).toMillis()).isEqualTo(START - DAY + MINUTE);
    }
}

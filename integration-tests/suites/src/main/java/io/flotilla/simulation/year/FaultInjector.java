package io.flotilla.simulation.year;

import static io.flotilla.simulation.year.Timeline.between;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;

import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;

/** Injects restarts, outages and wrong wall clocks. They are frequent at first, so that a run of a few days has every kind. */
final class FaultInjector {
    private static final Duration PAUSE_MAX = ofDays(6);

    private enum Kind {
        RESTART,
        OUTAGE_OF_HOURS,
        WALL_CLOCK_AHEAD,
        OUTAGE_OF_DAYS,
        WALL_CLOCK_BEHIND
    }

    private final Timeline time;
    private final SimulatedBroker broker;
    private final SplittableRandom random;
    private final Timeline.Action afterRestart;
    private int injected;

    FaultInjector(Timeline time, SimulatedBroker broker, SplittableRandom random, Timeline.Action afterRestart) {
        this.time = time;
        this.broker = broker;
        this.random = random;
        this.afterRestart = afterRestart;
    }

    void start() {
        time.repeat(this::pause, this::injectNext);
    }

    /** Every pause is longer than the time for which a wall clock stays wrong. */
    private Duration pause() {
        Duration longest = ofHours(12).plus(time.uptime().dividedBy(8));
        return between(random, ofHours(6), longest.compareTo(PAUSE_MAX) < 0 ? longest : PAUSE_MAX);
    }

    private void injectNext() throws IOException {
        switch (Kind.values()[injected++ % Kind.values().length]) {
            case RESTART -> restart(between(random, ofSeconds(1), ofSeconds(30)));
            case OUTAGE_OF_HOURS -> restart(between(random, ofHours(1), ofHours(12)));
            case OUTAGE_OF_DAYS -> restart(between(random, ofDays(1), ofDays(4)));
            case WALL_CLOCK_AHEAD -> setWallClockWrong(between(random, ofHours(1), ofDays(400)));
            case WALL_CLOCK_BEHIND ->
                setWallClockWrong(between(random, ofHours(1), ofDays(20)).negated());
        }
    }

    private void restart(Duration outage) throws IOException {
        if (random.nextBoolean()) {
            broker.restartGracefully(outage);
            afterRestart.run();
        } else {
            broker.cutPowerSoon(outage, random, afterRestart);
        }
    }

    /** Sets the wall clock wrong for some hours, and restarts the broker during half of these. */
    private void setWallClockWrong(Duration error) {
        Duration length = between(random, ofHours(1), ofHours(6));
        time.setWallClockError(error);
        if (random.nextBoolean()) {
            time.after(length.dividedBy(2), () -> restart(ofSeconds(5)));
        }
        time.after(length, () -> time.setWallClockError(Duration.ZERO));
    }
}

package io.flotilla.simulation.year;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Simulated time and the queue of events. Events are scheduled by the broker's uptime, so an outage postpones all of them. */
final class Timeline {
    private static final long START_MILLIS =
            Instant.parse("2040-01-01T00:00:00Z").toEpochMilli();

    interface Action {
        void run() throws IOException;
    }

    private record Event(long dueMillis, long number, Action action) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::dueMillis).thenComparingLong(Event::number));
    private long scheduled;
    private long uptimeMillis;
    private long outageMillis;
    private long uncountedMillis;
    private long bootedAtUptimeMillis;
    private long wallErrorMillis;

    /** Draws a duration from {@code min} inclusive to {@code max} exclusive. */
    static Duration between(SplittableRandom random, Duration min, Duration max) {
        return Duration.ofMillis(random.nextLong(min.toMillis(), max.toMillis()));
    }

    Moment now() {
        return new Moment(START_MILLIS + uptimeMillis + outageMillis, uptimeMillis - uncountedMillis);
    }

    Duration uptime() {
        return Duration.ofMillis(uptimeMillis);
    }

    Duration outages() {
        return Duration.ofMillis(outageMillis);
    }

    /** Returns the machine's wall clock, which may be set wrong. */
    Clock wallClock() {
        InstantSource wall = () -> Instant.ofEpochMilli(wallMillis());
        return wall.withZone(ZoneOffset.UTC);
    }

    long wallMillis() {
        return START_MILLIS + uptimeMillis + outageMillis + wallErrorMillis;
    }

    /** Reads the machine's monotonic clock, which starts at 0 after every outage. */
    long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(uptimeMillis - bootedAtUptimeMillis);
    }

    void setWallClockError(Duration error) {
        wallErrorMillis = error.toMillis();
    }

    /** Lets real time pass while the machine is off. */
    void passOutage(Duration length) {
        outageMillis += length.toMillis();
        bootedAtUptimeMillis = uptimeMillis;
    }

    /** Extends the expiry deadline of everything that exists by {@code delay}. */
    void allowDelay(Duration delay) {
        uncountedMillis += delay.toMillis();
    }

    void after(Duration delay, Action action) {
        events.add(new Event(uptimeMillis + delay.toMillis(), scheduled++, action));
    }

    /** Runs an action after each pause, until the simulation ends. */
    void repeat(Supplier<Duration> pause, Action action) {
        after(pause.get(), () -> {
            action.run();
            repeat(pause, action);
        });
    }

    void runUntil(Duration uptime) throws IOException {
        while (events.element().dueMillis() <= uptime.toMillis()) {
            Event next = events.remove();
            uptimeMillis = next.dueMillis();
            next.action().run();
        }
    }
}

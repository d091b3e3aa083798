package io.flotilla.broker.watchdog;

import io.flotilla.broker.health.Alarm;
import java.time.Duration;
import java.util.List;

/** Finds a heap so full that the JVM does little but collect it. G1 throws no OutOfMemoryError in that state. Pure. */
final class HeapCheck {
    private static final double USED_SHARE_MIN = 0.85;
    private static final int MIB_SHIFT = 20;

    /** Pauses make the rounds longer, so a long one counts as several. One or two pauses are never enough. */
    private static final int WEIGHT_MAX = Watchdog.ROUNDS / 3;

    private final long heapBytesMax;
    private final long intervalMillis;

    /** A good round takes back only one bad round, because clients that time out give the collector a rest. */
    private double badRounds;

    HeapCheck(long heapBytesMax, Duration interval) {
        this.intervalMillis = interval.toMillis();
        this.heapBytesMax = heapBytesMax;
    }

    /** Runs one round, which has taken {@code elapsedMillis}, of which the collector has paused the JVM for {@code pausedMillis}. */
    List<Symptom> check(long elapsedMillis, long pausedMillis, long usedBytes) {
        boolean bad = 2 * pausedMillis > elapsedMillis && usedBytes >= USED_SHARE_MIN * heapBytesMax;
        double weight = Math.min(WEIGHT_MAX, (double) elapsedMillis / intervalMillis);
        badRounds = bad ? Math.min(2 * Watchdog.ROUNDS, badRounds + weight) : Math.max(0, badRounds - 1);
        if (badRounds < Watchdog.ROUNDS) {
            return List.of();
        }
        String message = "garbage collection takes most of the time, and " + (usedBytes >> MIB_SHIFT) + " of "
                + (heapBytesMax >> MIB_SHIFT) + " MiB of the heap are in use";
        return List.of(new Symptom(new Alarm(Alarm.Kind.HEAP_EXHAUSTED, message), true));
    }
}

package io.flotilla.broker.watchdog;

import io.flotilla.broker.health.Alarm;
import java.util.List;

/** Finds a heap so full that the JVM does little but collect it. G1 throws no OutOfMemoryError in that state. Pure. */
final class HeapCheck {
    private static final double USED_SHARE_MIN = 0.85;
    private static final int MIB_SHIFT = 20;

    private final long heapBytesMax;

    /** A good round takes back only one bad round, because clients that time out give the collector a rest. */
    private int badRounds;

    HeapCheck(long heapBytesMax) {
        this.heapBytesMax = heapBytesMax;
    }

    /** Runs one round, which has taken {@code elapsedMillis}, of which the collector has paused the JVM for {@code pausedMillis}. */
    List<Symptom> check(long elapsedMillis, long pausedMillis, long usedBytes) {
        boolean bad = 2 * pausedMillis > elapsedMillis && usedBytes >= USED_SHARE_MIN * heapBytesMax;
        badRounds = bad ? Math.min(2 * Watchdog.ROUNDS, badRounds + 1) : Math.max(0, badRounds - 1);
        if (badRounds < Watchdog.ROUNDS) {
            return List.of();
        }
        String message = "garbage collection takes most of the time, and " + (usedBytes >> MIB_SHIFT) + " of "
                + (heapBytesMax >> MIB_SHIFT) + " MiB of the heap are in use";
        return List.of(new Symptom(new Alarm(Alarm.Kind.HEAP_EXHAUSTED, message), true));
    }
}

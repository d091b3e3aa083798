package io.flotilla.chaos.workload.probe;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.chaos.history.Event;
import io.flotilla.chaos.port.CallResult;
import io.flotilla.chaos.workload.Recorder;

/**
 * One kind of request, and since when it has been waiting for a success.
 *
 * <p>Threading: safe.
 */
final class Probe {
    private static final long NOT_WAITING = Long.MAX_VALUE;

    private final Recorder recorder;
    private final String name;

    @GuardedBy("this")
    private long waitingSinceNanos;

    /** Creates a probe that is waiting. */
    Probe(Recorder recorder, String name) {
        this.recorder = recorder;
        this.name = name;
        this.waitingSinceNanos = recorder.nanos();
    }

    /** Begins an attempt. */
    synchronized void begin() {
        waitingSinceNanos = Math.min(waitingSinceNanos, recorder.nanos());
    }

    /** Records the result of an attempt, unless the probe is not waiting. */
    synchronized void complete(CallResult<?> result) {
        long startNanos = waitingSinceNanos;
        if (startNanos != NOT_WAITING) {
            recorder.write(nanos -> new Event.Probed(nanos, startNanos, name, result.outcome(), result.error()));
            if (result.isOk()) {
                waitingSinceNanos = NOT_WAITING;
            }
        }
    }

    synchronized boolean hasWaitedSince(long nanos) {
        return waitingSinceNanos <= nanos;
    }

    String name() {
        return name;
    }
}

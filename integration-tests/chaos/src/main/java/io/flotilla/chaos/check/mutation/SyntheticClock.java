package io.flotilla.chaos.check.mutation;

/** The clock of a synthetic history. Each step has an equal share of the time, and each event its own nanosecond. */
final class SyntheticClock {
    private final long nanosPerStep;
    private long step;
    private long now;
    private long ops;

    SyntheticClock(long nanosPerStep) {
        this.nanosPerStep = nanosPerStep;
    }

    void step() {
        step++;
        now = Math.max(now, step * nanosPerStep);
    }

    /** The next moment. */
    long next() {
        return ++now;
    }

    long nanos() {
        return now;
    }

    /** A number for an operation. */
    long op() {
        return ++ops;
    }
}

package io.flotilla.simulation.year;

import io.flotilla.simulation.storage.Violation;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * How long something must be kept, and by when it must be gone.
 *
 * @param setting names the lifetime in messages
 * @param minMillis in real time
 * @param maxMillis in counted time, at the end of a periodic check
 */
record Lifetime(String setting, long minMillis, long maxMillis) {
    /** A partition knows the time of an append to a second at best. */
    private static final long RESOLUTION_MILLIS = 1_000;

    /** Returns the lifetime of a setting, which may be exceeded by 2 % and a second. */
    static Lifetime of(String name, long millis) {
        return new Lifetime(name + "=" + millis, millis, millis + millis / 50 + RESOLUTION_MILLIS);
    }

    /** Returns this lifetime with a later deadline. */
    Lifetime delayedBy(long millis) {
        return new Lifetime(setting, minMillis, maxMillis + millis);
    }

    /** Checks something that has just been removed. */
    void requireNotEarly(Moment since, Moment now, Supplier<String> what) {
        long ageMillis = now.realMillis() - since.realMillis();
        if (ageMillis < minMillis) {
            throw new Violation("early: " + what.get() + " after " + Duration.ofMillis(ageMillis)
                    + " of real time, with " + setting);
        }
    }

    /** Checks something that still exists. */
    void requireNotLate(Moment since, Moment now, Supplier<String> what) {
        long ageMillis = now.countedMillis() - since.countedMillis();
        if (ageMillis > maxMillis) {
            throw new Violation("late: " + what.get() + " after " + Duration.ofMillis(ageMillis)
                    + " without outages, with " + setting + "; the limit is " + Duration.ofMillis(maxMillis));
        }
    }
}

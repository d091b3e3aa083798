package io.flotilla.chaos.plan;

import io.flotilla.chaos.fault.FaultSpec;

/**
 * A fault of an episode.
 *
 * @param seed the seed for the choices that the spec leaves open
 * @param delayMillis  from the episode's start until it is armed, 0 or more
 * @param lengthMillis for which it is held, 0 or more
 * @param trigger      what is awaited before it is armed, for at most some seconds
 */
public record PlannedFault(FaultSpec spec, long seed, long delayMillis, long lengthMillis, Trigger trigger) {
    public PlannedFault {
        if (delayMillis < 0 || lengthMillis < 0) {
            throw new IllegalArgumentException(
                    "delay " + delayMillis + " ms, length " + lengthMillis + " ms: must be 0 or more");
        }
    }

    /** Creates a fault without a trigger. */
    public PlannedFault(FaultSpec spec, long seed, long delayMillis, long lengthMillis) {
        this(spec, seed, delayMillis, lengthMillis, Trigger.NONE);
    }

    /** When it is over, from the episode's start, in milliseconds. */
    public long endMillis() {
        return delayMillis + lengthMillis;
    }
}

package io.flotilla.simulation.network;

import java.util.SplittableRandom;

/**
 * The faults of one route.
 *
 * @param cut whether all messages are dropped silently
 * @param dropPercent the share of messages that are lost, 0 to 100
 * @param duplicatePercent the share that is delivered again later
 * @param reorderPercent the share that later messages may overtake
 * @param delayMillisMax each message is delayed by a random time up to this
 */
public record Faults(boolean cut, int dropPercent, int duplicatePercent, int reorderPercent, int delayMillisMax) {
    public static final Faults NONE = new Faults(false, 0, 0, 0, 0);
    public static final Faults CUT = new Faults(true, 0, 0, 0, 0);

    /** The maximum extra delay of a duplicate or reordered message. */
    private static final int STRAGGLE_MILLIS_MAX = 20;

    public Faults {
        requirePercent("dropPercent", dropPercent);
        requirePercent("duplicatePercent", duplicatePercent);
        requirePercent("reorderPercent", reorderPercent);
        if (delayMillisMax < 0) {
            throw new IllegalArgumentException("delayMillisMax is " + delayMillisMax + "; allowed: 0 or more");
        }
    }

    private static void requirePercent(String name, int value) {
        if (value < 0 || value > 100) {
            throw new IllegalArgumentException(name + " is " + value + "; allowed: 0 to 100");
        }
    }

    /**
     * How one message is delivered.
     *
     * @param dropped whether it is lost
     * @param delayMillis the time until it arrives
     * @param ordered whether it arrives after the earlier messages on its route
     * @param secondDelayMillis the time until it arrives again, or -1 for never
     */
    public record Delivery(boolean dropped, int delayMillis, boolean ordered, int secondDelayMillis) {
        static final Delivery ARRIVES = new Delivery(false, 0, true, -1);
        static final Delivery DROPPED = new Delivery(true, 0, true, -1);
    }

    /** Decides how one message is delivered. The result depends only on the random numbers. */
    Delivery draw(SplittableRandom random) {
        if (cut) {
            return Delivery.DROPPED;
        }
        boolean dropped = random.nextInt(100) < dropPercent;
        boolean duplicated = random.nextInt(100) < duplicatePercent;
        boolean straggles = random.nextInt(100) < reorderPercent;
        int delayMillis = random.nextInt(delayMillisMax + 1);
        int straggleMillis = random.nextInt(1, STRAGGLE_MILLIS_MAX + 1);
        if (dropped) {
            return Delivery.DROPPED;
        }
        return new Delivery(
                false,
                straggles ? delayMillis + straggleMillis : delayMillis,
                !straggles,
                duplicated ? delayMillis + straggleMillis : -1);
    }
}

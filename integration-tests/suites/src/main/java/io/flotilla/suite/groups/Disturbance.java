package io.flotilla.suite.groups;

import java.util.Locale;

/** What a run does to the consumer group. */
enum Disturbance {
    /** Closes and replaces every member, one at a time. */
    RESTARTS,
    /** Restarts every broker, one at a time. */
    BROKER_RESTARTS,
    /** Repeatedly kills and restarts the group coordinator. */
    COORDINATOR_KILLS,
    /** Kills members, brokers and the coordinator at random. */
    KILLS;

    /** Returns the name used on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

package io.flotilla.suite.groups;

import io.flotilla.chaos.port.ClientKind;
import java.time.Duration;

/**
 * The parameters of a run.
 *
 * @param client the client library of the members
 * @param members the size of the group, at least 1
 * @param partitions the topic's partition count, at least 1
 * @param recordsPerSecond the write rate, at least 1
 * @param kills how long members and brokers are killed at random
 * @param gapMax how long a partition may be without an owner once all members have joined
 * @param seed determines which member or broker is killed when
 */
record GroupsSettings(
        ClientKind client,
        int members,
        int partitions,
        int recordsPerSecond,
        Duration kills,
        Duration gapMax,
        long seed) {
    GroupsSettings {
        if (members < 1 || partitions < 1 || recordsPerSecond < 1 || kills.isNegative()) {
            throw new IllegalArgumentException("members " + members + ", partitions " + partitions
                    + ", records per second " + recordsPerSecond + ": each must be 1 or more; kills " + kills
                    + " must not be negative");
        }
    }
}

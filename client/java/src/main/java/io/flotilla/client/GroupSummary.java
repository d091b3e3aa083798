package io.flotilla.client;

import java.util.OptionalLong;

/**
 * A consumer group in a list.
 *
 * @param memberCount the number of members, including static members that have left and keep their assignment
 * @param offsetCount the number of partitions with a committed offset
 * @param lagRecords the total lag in records; empty if the lag of any partition or the group's subscription is unknown
 * @param phase the state as Kafka's tools show it
 */
public record GroupSummary(
        String group, GroupState state, int memberCount, int offsetCount, OptionalLong lagRecords, GroupPhase phase) {
    /** A group whose phase follows from its state. */
    public GroupSummary(String group, GroupState state, int memberCount, int offsetCount, OptionalLong lagRecords) {
        this(group, state, memberCount, offsetCount, lagRecords, GroupPhase.of(state));
    }

    /** A group whose lag is unknown. */
    public GroupSummary(String group, GroupState state, int memberCount, int offsetCount) {
        this(group, state, memberCount, offsetCount, OptionalLong.empty());
    }
}

package io.flotilla.broker.group;

import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupMember;
import java.util.List;

/**
 * The state of a consumer group and, during a rebalance, what the group waits for.
 *
 * @param reason     what started the rebalance in progress; empty if there is none
 * @param waitingFor ids of the members that must act before the rebalance can proceed, sorted
 */
public record GroupStatus(State state, String reason, List<String> waitingFor) {
    public static final GroupStatus EMPTY = new GroupStatus(State.EMPTY, "", List.of());
    public static final GroupStatus STABLE = new GroupStatus(State.STABLE, "", List.of());

    /** Kafka's group states. */
    public enum State {
        EMPTY("Empty"),
        /** A classic group waits for its members to rejoin. */
        PREPARING_REBALANCE("PreparingRebalance"),
        /** A classic group waits for its leader's assignment, or for that assignment to be stored. */
        COMPLETING_REBALANCE("CompletingRebalance"),
        /** A server-assigned group waits for members to release partitions. */
        RECONCILING("Reconciling"),
        STABLE("Stable");

        private final String kafkaName;

        State(String kafkaName) {
            this.kafkaName = kafkaName;
        }

        public String kafkaName() {
            return kafkaName;
        }
    }

    public GroupStatus {
        waitingFor = waitingFor.stream().sorted().toList();
    }

    /** Returns the status of a group whose partitions the coordinator assigns. */
    public static GroupStatus of(ConsumerGroup group) {
        return switch (group.state()) {
            case EMPTY -> EMPTY;
            case STABLE -> STABLE;
            case RECONCILING ->
                new GroupStatus(
                        State.RECONCILING,
                        group.rebalances().stream()
                                .map(ConsumerGroup.Rebalance::reason)
                                .reduce("", (older, newer) -> newer),
                        group.members().values().stream()
                                .filter(member -> member.info().isClassic()
                                        ? group.awaitsRejoin(member)
                                        : !member.revoking().isEmpty())
                                .map(GroupMember::id)
                                .toList());
        };
    }

    public boolean isRebalancing() {
        return state != State.EMPTY && state != State.STABLE;
    }
}

package io.flotilla.metadata.group;

/** The result of applying an event to a group. */
public sealed interface GroupChange {
    /** @param group the same as before if there was nothing to change */
    record Done(ConsumerGroup group) implements GroupChange {}

    /** The member is unknown, has left or was removed; others may be reading its partitions. */
    record UnknownMember(String memberId) implements GroupChange {}

    /** Two processes claim to be the same static member; the existing one stays. */
    record InstanceInUse(String instanceId, String memberId) implements GroupChange {}
}

package io.flotilla.metadata.group;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of a group that uses Kafka's classic protocol, in which a member computes the assignment. The messages
 * between members are opaque here.
 *
 * @param type the protocol type, such as {@code consumer} or {@code connect}
 * @param name the protocol name, such as {@code range}
 * @param leader the id of the member that computes the assignment; empty, like the name, if the group has no members, or
 *     was downgraded and has yet to rebalance
 * @param memberMetadata by member id; empty if too large to store
 */
public record ClassicProtocol(
        String type, String name, String leader, SortedMap<String, MemberMetadata> memberMetadata) {
    /** The protocol type of consumers. */
    public static final String CONSUMER_TYPE = "consumer";

    /** One member's subscription and the assignment that the group leader gave it. */
    public record MemberMetadata(OpaqueBytes subscription, OpaqueBytes assignment) {
        public int length() {
            return subscription.length() + assignment.length();
        }
    }

    public ClassicProtocol {
        memberMetadata = Collections.unmodifiableSortedMap(new TreeMap<>(memberMetadata));
    }

    /** Returns the state of a group whose members have not agreed on anything but the protocol type. */
    public static ClassicProtocol ofType(String type) {
        return new ClassicProtocol(type, "", "", Collections.emptySortedMap());
    }

    public ClassicProtocol withoutMemberMetadata() {
        return new ClassicProtocol(type, name, leader, Collections.emptySortedMap());
    }

    /** Returns its approximate size in memory and in a snapshot. */
    long bytes() {
        long bytes = 0L + type.length() + name.length() + leader.length();
        for (MemberMetadata stored : memberMetadata.values()) {
            bytes += stored.length();
        }
        return bytes;
    }
}

package io.flotilla.broker.kafka.group.classic;

import io.flotilla.metadata.group.ClassicProtocol.MemberMetadata;
import io.flotilla.metadata.group.MemberInfo;
import java.util.List;

/**
 * A completed generation to store, so that commits are validated against it and the next coordinator can continue it.
 *
 * @param number the sequence number of this write within its group
 * @param members empty if the last one has left
 * @param reason for the operator
 */
record Generation(
        int number, int generation, String type, String protocol, String leader, List<Member> members, String reason) {
    /** A member with its subscription and assignment. */
    record Member(MemberInfo info, MemberMetadata metadata) {}

    Generation {
        members = List.copyOf(members);
    }
}

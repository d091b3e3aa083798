package io.flotilla.broker.group;

import io.flotilla.metadata.group.ClassicProtocol.MemberMetadata;
import io.flotilla.metadata.group.MemberInfo;
import java.util.List;
import java.util.Map;

/**
 * The current state of a classic group, whose members compute the assignment themselves.
 *
 * @param type the protocol type, such as {@code consumer}
 * @param protocol the chosen assignor; empty during a rebalance
 * @param memberMetadata each member's subscription and assignment, by member id; during a rebalance only its last assignment
 */
public record ClassicGroupReport(
        GroupStatus status,
        String type,
        String protocol,
        List<MemberInfo> members,
        Map<String, MemberMetadata> memberMetadata) {
    public ClassicGroupReport {
        members = List.copyOf(members);
        memberMetadata = Map.copyOf(memberMetadata);
    }
}

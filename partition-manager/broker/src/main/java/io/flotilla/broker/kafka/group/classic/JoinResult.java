package io.flotilla.broker.kafka.group.classic;

import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.List;
import java.util.Optional;

/**
 * The result of a {@link JoinRequest}.
 *
 * @param protocol the chosen assignor, which all members support
 * @param members for the leader, which assigns partitions to them; empty for others
 * @param skipAssignment whether the leader should keep the current assignment
 */
record JoinResult(
        Errors error,
        String memberId,
        int generation,
        String type,
        String protocol,
        String leader,
        List<Subscriber> members,
        boolean skipAssignment) {
    private static final int NO_GENERATION = -1;

    /** A member as the leader sees it. */
    record Subscriber(String memberId, Optional<String> instanceId, OpaqueBytes subscription) {}

    JoinResult {
        members = List.copyOf(members);
    }

    static JoinResult refused(Errors error, String memberId) {
        return new JoinResult(error, memberId, NO_GENERATION, "", "", "", List.of(), false);
    }
}

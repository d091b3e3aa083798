package io.flotilla.broker.kafka.group.classic;

import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.group.OpaqueBytes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A JoinGroup request.
 *
 * @param memberId empty for a new member
 * @param clientId may be empty
 * @param type the protocol type, such as {@code consumer}
 * @param protocols the supported assignors in order of preference, each with the member's subscription
 * @param requiresMemberId whether a new member must get its id first, so that a lost response leaves no member behind
 * @param supportsSkipAssignment whether, as leader, it can be told to keep the current assignment
 */
record JoinRequest(
        String memberId,
        Optional<String> instanceId,
        String clientId,
        String host,
        int sessionTimeoutMillis,
        int rebalanceTimeoutMillis,
        String type,
        Map<String, OpaqueBytes> protocols,
        boolean requiresMemberId,
        boolean supportsSkipAssignment) {
    JoinRequest {
        protocols = Collections.unmodifiableMap(new LinkedHashMap<>(protocols));
    }

    MemberInfo memberInfo(String id) {
        return new MemberInfo(
                id, instanceId, clientId, host, Optional.empty(), sessionTimeoutMillis, rebalanceTimeoutMillis);
    }
}

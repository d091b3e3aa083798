package io.flotilla.metadata.group;

import java.util.Optional;

/**
 * The properties that a member gives when it joins.
 *
 * @param id chosen by the member and never reused
 * @param instanceId identifies a static member, whose successor inherits its partitions
 * @param clientId for operators
 * @param host the address from which it joined, for operators
 * @param assignor its preferred assignor, if any
 * @param sessionTimeoutMillis the time without a heartbeat after which it is removed
 * @param revocationTimeoutMillis the time that it has to acknowledge a revocation
 */
public record MemberInfo(
        String id,
        Optional<String> instanceId,
        String clientId,
        String host,
        Optional<AssignorKind> assignor,
        int sessionTimeoutMillis,
        int revocationTimeoutMillis) {}

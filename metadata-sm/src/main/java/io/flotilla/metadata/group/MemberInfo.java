package io.flotilla.metadata.group;

import java.util.List;
import java.util.Optional;
import lombok.With;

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
 * @param kafka present for a Kafka client that has joined a server-assigned group at feature level 5 or later
 */
public record MemberInfo(
        String id,
        Optional<String> instanceId,
        String clientId,
        String host,
        Optional<AssignorKind> assignor,
        @With int sessionTimeoutMillis,
        int revocationTimeoutMillis,
        @With Optional<KafkaMember> kafka) {
    /** Creates the properties of a member without those of {@link KafkaMember}. */
    public MemberInfo(
            String id,
            Optional<String> instanceId,
            String clientId,
            String host,
            Optional<AssignorKind> assignor,
            int sessionTimeoutMillis,
            int revocationTimeoutMillis) {
        this(id, instanceId, clientId, host, assignor, sessionTimeoutMillis, revocationTimeoutMillis, Optional.empty());
    }

    /** See {@link KafkaMember#classicProtocols}. */
    public List<String> classicProtocols() {
        return kafka.map(KafkaMember::classicProtocols).orElse(List.of());
    }

    /** Returns whether it uses the classic protocol in a server-assigned group. */
    public boolean isClassic() {
        return !classicProtocols().isEmpty();
    }
}

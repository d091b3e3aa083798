package io.flotilla.broker.kafka.group.classic;

import io.flotilla.metadata.group.ClassicProtocol.MemberMetadata;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.group.OpaqueBytes;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One member of a {@link ClassicGroup}. Only the group changes it. */
final class ClassicMember {
    final String id;
    MemberInfo info;
    Map<String, OpaqueBytes> protocols;

    /** Null until the leader has sent it. */
    @Nullable
    OpaqueBytes assignment;

    long lastHeartbeatMillis;

    @Nullable
    Consumer<JoinResult> awaitingJoin;

    @Nullable
    Consumer<SyncResult> awaitingSync;

    ClassicMember(MemberInfo info, Map<String, OpaqueBytes> protocols, long nowMillis) {
        this.id = info.id();
        this.info = info;
        this.protocols = protocols;
        this.lastHeartbeatMillis = nowMillis;
    }

    static ClassicMember of(String id, JoinRequest request, long nowMillis) {
        return new ClassicMember(infoOf(id, request), request.protocols(), nowMillis);
    }

    private static MemberInfo infoOf(String id, JoinRequest request) {
        return new MemberInfo(
                id,
                request.instanceId(),
                request.clientId(),
                request.host(),
                Optional.empty(),
                request.sessionTimeoutMillis(),
                request.rebalanceTimeoutMillis());
    }

    void update(JoinRequest request) {
        info = infoOf(id, request);
        protocols = request.protocols();
    }

    boolean isStatic() {
        return info.instanceId().isPresent();
    }

    /** Returns the member's metadata for a protocol. */
    OpaqueBytes subscription(String protocol) {
        return protocols.getOrDefault(protocol, OpaqueBytes.NONE);
    }

    /** Returns whether it waits for a JoinGroup or SyncGroup response, during which it sends no heartbeats. */
    boolean isAwaitingResponse() {
        return awaitingJoin != null || awaitingSync != null;
    }

    boolean hasExpired(long nowMillis) {
        return !isAwaitingResponse() && nowMillis - lastHeartbeatMillis >= info.sessionTimeoutMillis();
    }

    Generation.Member snapshot(String protocol) {
        return new Generation.Member(
                info, new MemberMetadata(subscription(protocol), assignment == null ? OpaqueBytes.NONE : assignment));
    }
}

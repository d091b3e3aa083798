package io.flotilla.broker.kafka.group.classic;

import io.flotilla.metadata.group.ClassicProtocol.MemberMetadata;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.group.OpaqueBytes;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One member of a {@link ClassicGroup}. Only the group and its parts change it. */
final class ClassicMember {
    final String id;
    MemberInfo info;
    Map<String, OpaqueBytes> protocols;

    /** The last one that the leader has sent for it; null if there is none, or if it was too large to store. */
    @Nullable
    OpaqueBytes assignment;

    long lastHeartbeatMillis;

    /** Whether it has yet to send SyncGroup in the current generation. */
    boolean owesSync;

    /**
     * The id of the leader that this static member replaces, if it cannot be told to skip the assignment. It is then told that
     * its predecessor still leads.
     */
    Optional<String> replacedLeader = Optional.empty();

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
        return new ClassicMember(request.memberInfo(id), request.protocols(), nowMillis);
    }

    void update(JoinRequest request) {
        info = request.memberInfo(id);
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

    /** Returns when its session times out, unless it is heard from before. */
    long expiryMillis() {
        return isAwaitingResponse() ? Long.MAX_VALUE : lastHeartbeatMillis + info.sessionTimeoutMillis();
    }

    Generation.Member snapshot(String protocol) {
        return new Generation.Member(
                info, new MemberMetadata(subscription(protocol), assignment == null ? OpaqueBytes.NONE : assignment));
    }
}

package io.flotilla.broker.kafka.group.classic;

import io.flotilla.metadata.group.GroupLimits;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members of a {@link ClassicGroup} in join order, and its pending members. Not thread-safe. */
final class ClassicMembers {
    private Map<String, ClassicMember> members = new LinkedHashMap<>();

    /** Ids that were issued and not used yet, with their expiry times. */
    private final Map<String, Long> pending = new HashMap<>();

    Collection<ClassicMember> all() {
        return members.values();
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    /** Returns whether an issued id has not been used yet. */
    boolean hasPending() {
        return !pending.isEmpty();
    }

    /** Returns the ids that have no pending JoinGroup request, including those that were given out and are still unused. */
    List<String> notJoined() {
        return Stream.concat(
                        members.values().stream()
                                .filter(member -> member.awaitingJoin == null)
                                .map(member -> member.id),
                        pending.keySet().stream())
                .toList();
    }

    @Nullable
    ClassicMember get(String id) {
        return members.get(id);
    }

    /** The member with an instance id; null if there is none, or if no id is given. */
    @Nullable
    ClassicMember staticMember(Optional<String> instanceId) {
        return instanceId.isEmpty()
                ? null
                : members.values().stream()
                        .filter(member -> member.info.instanceId().equals(instanceId))
                        .findFirst()
                        .orElse(null);
    }

    void addPending(String id, long untilMillis) {
        pending.put(id, untilMillis);
    }

    /** Removes a pending id, and returns whether it was pending. */
    boolean removePending(String id) {
        return pending.remove(id) != null;
    }

    void expirePending(long nowMillis) {
        pending.values().removeIf(until -> until <= nowMillis);
    }

    void add(ClassicMember member) {
        members.put(member.id, member);
    }

    void remove(ClassicMember member) {
        members.remove(member.id);
    }

    /** Replaces a member, keeping its position in the order. */
    void replace(ClassicMember former, ClassicMember next) {
        Map<String, ClassicMember> changed = new LinkedHashMap<>();
        for (ClassicMember member : members.values()) {
            ClassicMember kept = member == former ? next : member;
            changed.put(kept.id, kept);
        }
        members = changed;
    }

    /**
     * Returns whether a join would exceed the group's size. During a rebalance only the members that have joined count, so that
     * a group above its limit sheds those that come last.
     *
     * @param membersMax the configured limit
     */
    boolean isFullFor(JoinRequest request, int membersMax, boolean rebalancing) {
        ClassicMember known =
                request.memberId().isEmpty() ? staticMember(request.instanceId()) : members.get(request.memberId());
        if (known == null
                && request.memberId().isEmpty()
                && members.size() + pending.size() >= GroupLimits.MEMBERS_MAX) {
            return true;
        }
        if (members.size() < membersMax) {
            return false;
        }
        return rebalancing
                ? members.values().stream()
                                .filter(member -> member != known && member.awaitingJoin != null)
                                .count()
                        >= membersMax
                : known == null;
    }

    /**
     * Checks whether a member may join.
     *
     * @param type the group's protocol type
     */
    Errors validate(JoinRequest request, String type) {
        Errors identity = request.memberId().isEmpty() || pending.containsKey(request.memberId())
                ? Errors.NONE
                : validate(request.memberId(), request.instanceId());
        ClassicMember instance = staticMember(request.instanceId());
        if (identity == Errors.NONE && instance != null && pending.containsKey(request.memberId())) {
            return Errors.FENCED_INSTANCE_ID;
        }
        List<ClassicMember> others = members.values().stream()
                .filter(member -> member != instance && !member.id.equals(request.memberId()))
                .toList();
        boolean fits = !request.type().isEmpty()
                && (others.isEmpty() || request.type().equals(type))
                && request.protocols().keySet().stream()
                        .anyMatch(name -> others.stream().allMatch(other -> other.protocols.containsKey(name)));
        return fits || (identity != Errors.NONE && members.isEmpty()) ? identity : Errors.INCONSISTENT_GROUP_PROTOCOL;
    }

    /** Checks that a request comes from a member, and not from a static member that has been replaced. */
    Errors validate(String id, Optional<String> instanceId) {
        ClassicMember member = members.get(id);
        if (member != null && (instanceId.isEmpty() || member.info.instanceId().equals(instanceId))) {
            return Errors.NONE;
        }
        return staticMember(instanceId) == null ? Errors.UNKNOWN_MEMBER_ID : Errors.FENCED_INSTANCE_ID;
    }

    /** Checks that a request comes from a member of this generation. */
    Errors validate(MemberIdentifier claim, int generation) {
        Errors identity = validate(claim.id(), claim.instanceId());
        return identity == Errors.NONE && claim.generation() != generation ? Errors.ILLEGAL_GENERATION : identity;
    }

    /** Returns the protocol that the members would select now. There must be a member. */
    String vote() {
        return ProtocolVote.of(members.values().stream()
                .map(member -> List.copyOf(member.protocols.keySet()))
                .toList());
    }

    /** Returns when the first session or unused id times out. */
    long nextExpiryMillis() {
        return Stream.concat(members.values().stream().map(ClassicMember::expiryMillis), pending.values().stream())
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** Returns the longest rebalance timeout of any member. */
    long rebalanceTimeoutMillis() {
        return members.values().stream()
                .mapToLong(member -> member.info.revocationTimeoutMillis())
                .max()
                .orElse(0);
    }

    /** Returns all members with their subscriptions, for the leader. */
    List<JoinResult.Subscriber> subscribers(String protocol) {
        return members.values().stream()
                .map(member ->
                        new JoinResult.Subscriber(member.id, member.info.instanceId(), member.subscription(protocol)))
                .toList();
    }
}

package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.config.coordinator.KafkaGroupSettings;
import io.flotilla.broker.group.ClassicGroupReport;
import io.flotilla.broker.group.GroupStatus;
import io.flotilla.broker.group.RebalanceEvent;
import io.flotilla.broker.kafka.group.ConsumerProtocol;
import io.flotilla.metadata.group.ClassicProtocol;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rebalance state machine of one group under Kafka's classic protocol, in which the members compute the assignment.
 *
 * <p>When a member joins, leaves or changes its subscription, all members rejoin (JoinGroup). One of them, the leader, sends
 * the assignment (SyncGroup). The generation is stored in the metadata, and each member then gets its partitions. The states
 * are Kafka's, with STORING added:
 *
 * <pre>{@code
 * EMPTY > PREPARING_REBALANCE > COMPLETING_REBALANCE > STORING > STABLE
 *                 ^---------------------+-----------------+--------+
 * }</pre>
 *
 * <p>Deterministic: the caller passes the time, in milliseconds of a monotonic clock. The owner sends the queued responses
 * ({@link #takeResponses}) and stores the generations ({@link #takeGenerationToStore}).
 *
 * <p>Threading: not thread-safe; its owner holds a lock.
 */
final class ClassicGroup {
    private enum State {
        EMPTY,
        PREPARING_REBALANCE,
        COMPLETING_REBALANCE,
        STORING,
        STABLE
    }

    private final KafkaGroupSettings settings;
    private final ClassicMembers members = new ClassicMembers();
    private final GenerationWriteQueue writes = new GenerationWriteQueue();
    private List<Runnable> responses = new ArrayList<>();
    private List<RebalanceEvent> events = new ArrayList<>();
    private State state = State.EMPTY;
    private int generation;
    private String type = "";
    private String protocol = "";
    private String leader = "";
    private String reason = "";

    /** Whether the metadata has, or may have, members of this group. */
    private boolean stored;

    /** The last generation known to be stored. */
    private int storedGeneration;

    /** The join phase lasts at least until the first time. At the second it ends without the missing members. */
    private long notBeforeMillis;

    private long deadlineMillis;

    /** Whether the rebalance in progress started from an empty group. Each new member then delays it, as more may follow. */
    private boolean initial;

    /** Whether an upgrade is in flight. No generation may start, since the upgrade would not know its assignments. */
    private boolean upgrading;

    /** @param generation the last one that the group had */
    ClassicGroup(int generation, KafkaGroupSettings settings) {
        this.generation = generation;
        this.settings = settings;
    }

    /** Restores a stored classic group. Every member gets a full session timeout. */
    static ClassicGroup of(GroupEntry entry, List<ClassicMember> members, KafkaGroupSettings settings, long nowMillis) {
        ClassicProtocol protocolState = entry.classic().orElseThrow();
        ClassicGroup classicGroup = new ClassicGroup(entry.group().epoch(), settings);
        classicGroup.type = protocolState.type();
        classicGroup.protocol = protocolState.name();
        classicGroup.leader = protocolState.leader();
        classicGroup.state = State.STABLE;
        classicGroup.stored = true;
        classicGroup.storedGeneration = classicGroup.generation;
        members.forEach(classicGroup.members::add);
        if (protocolState.leader().isEmpty()) {
            classicGroup.prepareRebalance("all members use the classic protocol", nowMillis);
        } else if (members.size() > settings.classicMembersMax()) {
            classicGroup.prepareRebalance("there are more members than group.max.size", nowMillis);
        }
        return classicGroup;
    }

    /** Returns the responses to send, in order. */
    List<Runnable> takeResponses() {
        List<Runnable> taken = responses;
        responses = new ArrayList<>();
        return taken;
    }

    /** Returns what is to be logged since the last call, in order. */
    List<RebalanceEvent> takeEvents() {
        List<RebalanceEvent> taken = events;
        events = new ArrayList<>();
        return taken;
    }

    /**
     * Returns the generation to store; none until {@link #onStored} or {@link #onStoreFailed} has reported on the previous one.
     */
    Optional<Generation> takeGenerationToStore() {
        return writes.take();
    }

    /** Returns whether the group has no current or pending members, in memory or in the metadata. */
    boolean isDead() {
        return members.isEmpty() && !members.hasPending() && !stored && writes.isIdle();
    }

    /**
     * Handles JoinGroup.
     *
     * @param freshId the id for a new member
     * @param reply called once, at the latest when all members have joined
     */
    void join(JoinRequest request, String freshId, Consumer<JoinResult> reply, long nowMillis) {
        ClassicMember known = members.get(request.memberId());
        if (members.isFullFor(request, settings.classicMembersMax(), state == State.PREPARING_REBALANCE)) {
            respond(reply, JoinResult.refused(Errors.GROUP_MAX_SIZE_REACHED, ""));
            members.removePending(request.memberId());
            if (known != null) {
                evict(known, " is beyond group.max.size");
                prepareRebalance(reason, nowMillis);
            }
            return;
        }
        Errors refusal = members.validate(request, type);
        if (refusal != Errors.NONE) {
            respond(reply, JoinResult.refused(refusal, request.memberId()));
            return;
        }
        type = request.type();
        ClassicMember instance = members.staticMember(request.instanceId());
        if (known != null) {
            rejoin(known, request, reply, nowMillis);
        } else if (members.removePending(request.memberId())) {
            add(ClassicMember.of(request.memberId(), request, nowMillis), reply, nowMillis);
        } else if (instance != null) {
            replace(
                    instance,
                    ClassicMember.of(freshId, request, nowMillis),
                    request.supportsSkipAssignment(),
                    reply,
                    nowMillis);
        } else if (request.requiresMemberId()) {
            members.addPending(freshId, nowMillis + request.sessionTimeoutMillis());
            respond(reply, JoinResult.refused(Errors.MEMBER_ID_REQUIRED, freshId));
        } else {
            add(ClassicMember.of(freshId, request, nowMillis), reply, nowMillis);
        }
    }

    private void add(ClassicMember member, Consumer<JoinResult> reply, long nowMillis) {
        members.add(member);
        member.awaitingJoin = reply;
        if (state == State.EMPTY || (state == State.PREPARING_REBALANCE && initial)) {
            notBeforeMillis = nowMillis + settings.initialRebalanceDelay().toMillis();
        }
        prepareRebalance(member.id + " has joined", nowMillis);
    }

    /** Handles a known member that lost its response, follows a rebalance, or requests one. */
    private void rejoin(ClassicMember member, JoinRequest request, Consumer<JoinResult> reply, long nowMillis) {
        boolean same = member.subscription(protocol).equals(request.protocols().get(protocol));
        boolean responseLost = state == State.COMPLETING_REBALANCE || state == State.STORING;
        member.update(request);
        member.lastHeartbeatMillis = nowMillis;
        if (same && (responseLost || (state == State.STABLE && !member.id.equals(leader)))) {
            respond(reply, joined(member, false));
            return;
        }
        Consumer<JoinResult> former = member.awaitingJoin;
        if (former != null) {
            respond(former, JoinResult.refused(Errors.REBALANCE_IN_PROGRESS, member.id));
        }
        member.awaitingJoin = reply;
        prepareRebalance(member.id + " wants to share out anew", nowMillis);
    }

    /**
     * Replaces a static member by its restarted process. That keeps the assignment unless it changes the group's protocol or its
     * own topics. The rest of a subscription describes the process's history, and differs after every restart.
     */
    private void replace(
            ClassicMember former, ClassicMember next, boolean canSkip, Consumer<JoinResult> reply, long nowMillis) {
        boolean leads = former.id.equals(leader);
        failPendingRequests(former, Errors.FENCED_INSTANCE_ID);
        members.replace(former, next);
        leader = leads ? next.id : leader;
        next.awaitingJoin = reply;
        String why = next.id + " has taken the place of " + former.id;
        if ((state == State.STABLE || state == State.STORING)
                && former.assignment != null
                && members.vote().equals(protocol)
                && topicsOf(former).equals(topicsOf(next))) {
            next.assignment = former.assignment;
            next.replacedLeader = leads && !canSkip ? Optional.of(former.id) : Optional.empty();
            reason = state == State.STABLE ? why : reason;
            store();
        } else {
            prepareRebalance(why, nowMillis);
        }
    }

    private Optional<SortedSet<String>> topicsOf(ClassicMember member) {
        return type.equals(ClassicProtocol.CONSUMER_TYPE)
                ? ConsumerProtocol.topics(member.subscription(protocol))
                : Optional.empty();
    }

    /** Reacts to a membership change: starts a rebalance, or tries to complete the join phase of the current one. */
    private void prepareRebalance(String why, long nowMillis) {
        if (members.isEmpty()) {
            becomeEmpty(why);
            return;
        }
        if (state != State.PREPARING_REBALANCE) {
            members.all()
                    .forEach(member ->
                            respondToSync(member, SyncResult.refused(Errors.REBALANCE_IN_PROGRESS), nowMillis));
            initial = state == State.EMPTY;
            deadlineMillis = nowMillis + members.rebalanceTimeoutMillis();
            state = State.PREPARING_REBALANCE;
            started(why);
        }
        tryCompleteJoin(nowMillis);
    }

    private void started(String why) {
        reason = why;
        events.add(new RebalanceEvent.Started(why));
    }

    private void becomeEmpty(String why) {
        State before = state;
        state = State.EMPTY;
        protocol = "";
        leader = "";
        if (stored) {
            stored = false;
            generation++;
            writes.put(new Generation(writes.nextNumber(), generation, type, "", "", List.of(), why));
        }
        if (before == State.STABLE) {
            started(why);
        }
        if (before != State.EMPTY) {
            events.add(new RebalanceEvent.Completed(generation, 0));
        }
    }

    private void tryCompleteJoin(long nowMillis) {
        boolean complete = (!initial || nowMillis >= notBeforeMillis)
                && !members.hasPending()
                && members.all().stream().allMatch(member -> member.awaitingJoin != null);
        if (upgrading || (!complete && nowMillis < deadlineMillis)) {
            return;
        }
        // A static member keeps its place until its session times out.
        members.all().stream()
                .filter(member -> member.awaitingJoin == null && !member.isStatic())
                .toList()
                .forEach(member -> evict(member, " has not rejoined within the rebalance timeout"));
        if (members.isEmpty()) {
            becomeEmpty("nobody has joined in time");
            return;
        }
        Optional<ClassicMember> first = members.all().stream()
                .filter(member -> member.awaitingJoin != null)
                .findFirst();
        deadlineMillis = nowMillis + members.rebalanceTimeoutMillis();
        if (first.isPresent()) {
            startNextGeneration(first.get(), nowMillis);
        }
    }

    private void startNextGeneration(ClassicMember first, long nowMillis) {
        ClassicMember last = members.get(leader);
        leader = last == null || last.awaitingJoin == null ? first.id : leader;
        generation++;
        protocol = members.vote();
        state = State.COMPLETING_REBALANCE;
        members.all().forEach(member -> member.owesSync = true);
        members.all().forEach(member -> respondToJoin(member, false, nowMillis));
    }

    /**
     * Handles SyncGroup.
     *
     * @param ofType the protocol type that the member expects; null if it sent none
     * @param ofProtocol the protocol that the member expects; null if it sent none
     * @param assignments by member id; used only if the leader sent them
     * @param reply called once, at the latest when the generation is stored
     */
    void sync(
            MemberIdentifier claim,
            @Nullable String ofType,
            @Nullable String ofProtocol,
            Map<String, OpaqueBytes> assignments,
            Consumer<SyncResult> reply,
            long nowMillis) {
        Errors refusal = members.validate(claim, generation);
        boolean otherProtocol = ofProtocol != null && !leader.isEmpty() && !ofProtocol.equals(protocol);
        if (refusal == Errors.NONE && ((ofType != null && !ofType.equals(type)) || otherProtocol)) {
            refusal = Errors.INCONSISTENT_GROUP_PROTOCOL;
        }
        ClassicMember member = members.get(claim.id());
        if (member == null || refusal != Errors.NONE || state == State.PREPARING_REBALANCE) {
            respond(reply, SyncResult.refused(refusal == Errors.NONE ? Errors.REBALANCE_IN_PROGRESS : refusal));
            return;
        }
        // supersedes an earlier request
        respondToSync(member, SyncResult.refused(Errors.REBALANCE_IN_PROGRESS), nowMillis);
        member.awaitingSync = reply;
        member.owesSync = false;
        if (state == State.COMPLETING_REBALANCE && member.id.equals(leader)) {
            members.all().forEach(each -> each.assignment = assignments.getOrDefault(each.id, OpaqueBytes.NONE));
            store();
        } else if (state == State.STABLE && member.assignment == null) { // it was too large to store
            prepareRebalance("the shares are not known any more", nowMillis);
        } else if (state == State.STABLE) {
            respondToSync(member, assignmentOf(member), nowMillis);
        }
    }

    private void store() {
        state = State.STORING;
        stored = true;
        writes.put(new Generation(
                writes.nextNumber(),
                generation,
                type,
                protocol,
                leader,
                members.all().stream().map(member -> member.snapshot(protocol)).toList(),
                reason));
    }

    /** Reports that a generation is stored. Its members can commit offsets from now on. */
    void onStored(int number, long nowMillis) {
        if (writes.completed(number) && state == State.STORING) {
            state = State.STABLE;
            if (storedGeneration != generation) {
                events.add(
                        new RebalanceEvent.Completed(generation, members.all().size()));
            }
            storedGeneration = generation;
            members.all().forEach(member -> respondToJoin(member, true, nowMillis));
            members.all().forEach(member -> respondToSync(member, assignmentOf(member), nowMillis));
        }
    }

    /** Reports that storing a generation failed, or that the outcome is unknown. */
    void onStoreFailed(int number, Errors why, long nowMillis) {
        boolean last = writes.completed(number);
        if (last && state == State.EMPTY) {
            stored = why == Errors.NOT_COORDINATOR || why == Errors.REBALANCE_IN_PROGRESS; // retried by the next tick
        } else if (last && state == State.STORING) {
            members.all().forEach(member -> respondToSync(member, SyncResult.refused(why), nowMillis));
            prepareRebalance("generation " + generation + " was not settled", nowMillis);
        }
    }

    /** Handles Heartbeat. REBALANCE_IN_PROGRESS tells the member to rejoin. */
    Errors heartbeat(MemberIdentifier claim, long nowMillis) {
        Errors refusal = members.validate(claim, generation);
        ClassicMember member = members.get(claim.id());
        if (member == null || refusal != Errors.NONE) {
            return refusal;
        }
        member.lastHeartbeatMillis = nowMillis;
        return state == State.PREPARING_REBALANCE ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE;
    }

    /** Checks whether a client may commit offsets now. For a member this counts as a heartbeat. */
    Errors validateCommit(MemberIdentifier claim, long nowMillis) {
        if (claim.generation() < 0 && members.isEmpty()) { // a tool, or a consumer that assigns partitions manually
            return Errors.NONE;
        }
        Errors beat = heartbeat(claim, nowMillis);
        if (beat == Errors.REBALANCE_IN_PROGRESS) { // members commit before they rejoin
            return Errors.NONE;
        }
        return beat == Errors.NONE && generation != storedGeneration ? Errors.REBALANCE_IN_PROGRESS : beat;
    }

    /** @param memberId empty to remove whichever member has the instance id */
    Errors leave(String memberId, Optional<String> instanceId, long nowMillis) {
        if (members.removePending(memberId)) {
            return Errors.NONE;
        }
        ClassicMember member = memberId.isEmpty() ? members.staticMember(instanceId) : members.get(memberId);
        Errors refusal = members.validate(member == null ? memberId : member.id, instanceId);
        if (member == null || refusal != Errors.NONE) {
            return memberId.isEmpty() ? Errors.UNKNOWN_MEMBER_ID : refusal;
        }
        remove(member);
        prepareRebalance(member.id + " has left", nowMillis);
        return Errors.NONE;
    }

    /** Stops handing out assignments, because the group is about to become server-assigned. */
    void beginUpgrade(long nowMillis) {
        upgrading = true;
        prepareRebalance("a member uses the consumer protocol", nowMillis);
    }

    /** Lets the rebalance proceed after an upgrade has failed. If it is applied late, the next generation is rejected. */
    void endUpgrade() {
        upgrading = false;
    }

    private void remove(ClassicMember member) {
        members.remove(member);
        failPendingRequests(member, Errors.UNKNOWN_MEMBER_ID);
    }

    private void evict(ClassicMember member, String why) {
        events.add(new RebalanceEvent.MemberRemoved(member.id + why));
        remove(member);
    }

    boolean hasMembers() {
        return !members.isEmpty();
    }

    Collection<ClassicMember> members() {
        return members.all();
    }

    int generation() {
        return generation;
    }

    String type() {
        return type;
    }

    /** Returns whether no rebalance is in progress. Storing a replaced static member is none. */
    boolean isStable() {
        return state == State.STABLE || (state == State.STORING && generation == storedGeneration);
    }

    /** Returns the state for tools. Subscriptions are included only while the group is stable. */
    ClassicGroupReport report() {
        boolean agreed = isStable();
        Map<String, ClassicProtocol.MemberMetadata> metadata = new HashMap<>();
        for (ClassicMember member : members.all()) {
            ClassicProtocol.MemberMetadata own = member.snapshot(protocol).metadata();
            metadata.put(
                    member.id, agreed ? own : new ClassicProtocol.MemberMetadata(OpaqueBytes.NONE, own.assignment()));
        }
        return new ClassicGroupReport(
                agreed ? GroupStatus.STABLE : status(),
                type,
                agreed ? protocol : "",
                members.all().stream().map(member -> member.info).toList(),
                metadata);
    }

    private GroupStatus status() {
        return switch (state) {
            case EMPTY -> GroupStatus.EMPTY;
            case PREPARING_REBALANCE ->
                new GroupStatus(GroupStatus.State.PREPARING_REBALANCE, reason, members.notJoined());
            case COMPLETING_REBALANCE ->
                new GroupStatus(GroupStatus.State.COMPLETING_REBALANCE, reason, List.of(leader));
            case STORING -> new GroupStatus(GroupStatus.State.COMPLETING_REBALANCE, reason, List.of());
            case STABLE -> GroupStatus.STABLE;
        };
    }

    /** Drops the pending request of a client that has disconnected. The member may return until its session times out. */
    void onDisconnect(Object reply, long nowMillis) {
        for (ClassicMember member : members.all()) {
            if (member.awaitingJoin == reply || member.awaitingSync == reply) {
                member.awaitingJoin = null;
                member.awaitingSync = null;
                member.lastHeartbeatMillis = nowMillis;
            }
        }
    }

    /** Restarts all session timeouts, after a pause in which no heartbeat could be received. */
    void resetSessions(long nowMillis) {
        members.all().forEach(member -> member.lastHeartbeatMillis = nowMillis);
    }

    /** Fails all pending requests, because another broker is the coordinator now or the group has been upgraded. */
    void abandon(Errors why) {
        members.all().forEach(member -> failPendingRequests(member, why));
    }

    /** Enforces the session and rebalance timeouts. */
    void tick(long nowMillis) {
        members.expirePending(nowMillis);
        boolean late = awaitsSync() && nowMillis >= deadlineMillis;
        List<ClassicMember> gone = members.all().stream()
                .filter(member -> nowMillis >= member.expiryMillis() || (late && member.owesSync))
                .toList();
        String why = late ? " has not asked for its part" : " has been silent for too long";
        gone.forEach(member -> evict(member, why));
        if (!gone.isEmpty()) {
            prepareRebalance(gone.get(0).id + why, nowMillis);
        } else if (state == State.PREPARING_REBALANCE) {
            tryCompleteJoin(nowMillis);
        } else if (state == State.EMPTY) {
            becomeEmpty("the last member is gone");
        }
    }

    /** Returns when {@link #tick} may have something to do, if no other event comes first. */
    long nextTimeoutMillis(long nowMillis) {
        long phaseEndMillis = Long.MAX_VALUE;
        if (state == State.EMPTY && stored) {
            phaseEndMillis = nowMillis;
        } else if (state == State.PREPARING_REBALANCE && initial && nowMillis < notBeforeMillis) {
            phaseEndMillis = Math.min(notBeforeMillis, deadlineMillis);
        } else if (state == State.PREPARING_REBALANCE || awaitsSync()) {
            phaseEndMillis = deadlineMillis;
        }
        return Math.min(phaseEndMillis, members.nextExpiryMillis());
    }

    private boolean awaitsSync() {
        return state != State.PREPARING_REBALANCE && members.all().stream().anyMatch(member -> member.owesSync);
    }

    private void failPendingRequests(ClassicMember member, Errors why) {
        Consumer<JoinResult> join = member.awaitingJoin;
        if (join != null) {
            member.awaitingJoin = null;
            respond(join, JoinResult.refused(why, member.id));
        }
        respondToSync(member, SyncResult.refused(why), member.lastHeartbeatMillis);
    }

    private void respondToJoin(ClassicMember member, boolean skip, long nowMillis) {
        Consumer<JoinResult> reply = member.awaitingJoin;
        if (reply != null) {
            member.awaitingJoin = null;
            member.lastHeartbeatMillis = nowMillis;
            respond(reply, joined(member, skip));
        }
    }

    private JoinResult joined(ClassicMember member, boolean skip) {
        String named = skip ? member.replacedLeader.orElse(leader) : leader;
        boolean leads = member.id.equals(named);
        List<JoinResult.Subscriber> all = leads ? members.subscribers(protocol) : List.of();
        return new JoinResult(Errors.NONE, member.id, generation, type, protocol, named, all, leads && skip);
    }

    private void respondToSync(ClassicMember member, SyncResult response, long nowMillis) {
        Consumer<SyncResult> reply = member.awaitingSync;
        if (reply != null) {
            member.awaitingSync = null;
            member.lastHeartbeatMillis = nowMillis;
            respond(reply, response);
        }
    }

    private SyncResult assignmentOf(ClassicMember member) {
        OpaqueBytes assignment = member.assignment;
        return new SyncResult(Errors.NONE, type, protocol, assignment == null ? OpaqueBytes.NONE : assignment);
    }

    private <T> void respond(Consumer<T> reply, T response) {
        responses.add(() -> reply.accept(response));
    }
}

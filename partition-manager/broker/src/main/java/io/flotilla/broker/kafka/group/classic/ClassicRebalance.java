package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.group.RebalanceEvent;
import io.flotilla.broker.kafka.group.ConsumerProtocol;
import io.flotilla.metadata.group.ClassicProtocol;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;

/**
 * The rebalance state machine of a {@link ClassicGroup}.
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
 * <p>Deterministic: the caller passes the time, in milliseconds of a monotonic clock. The owner stores the generations
 * ({@link #takeGenerationToStore}).
 *
 * <p>Threading: not thread-safe; its owner holds a lock.
 */
final class ClassicRebalance {
    enum State {
        EMPTY,
        PREPARING_REBALANCE,
        COMPLETING_REBALANCE,
        STORING,
        STABLE
    }

    private final Duration initialDelay;
    private final ClassicMembers members;
    private final ResponseQueue responses;
    private final GenerationWriteQueue writes = new GenerationWriteQueue();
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

    ClassicRebalance(int generation, Duration initialDelay, ClassicMembers members, ResponseQueue responses) {
        this.generation = generation;
        this.initialDelay = initialDelay;
        this.members = members;
        this.responses = responses;
    }

    /** Continues the stored generation. */
    void restore(ClassicProtocol agreed) {
        type = agreed.type();
        protocol = agreed.name();
        leader = agreed.leader();
        state = State.STABLE;
        stored = true;
        storedGeneration = generation;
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

    int generation() {
        return generation;
    }

    String type() {
        return type;
    }

    void setType(String type) {
        this.type = type;
    }

    String protocol() {
        return protocol;
    }

    String leader() {
        return leader;
    }

    String reason() {
        return reason;
    }

    State state() {
        return state;
    }

    boolean isGenerationStored() {
        return generation == storedGeneration;
    }

    /** Returns whether no rebalance is in progress. Storing a replaced static member is none. */
    boolean isStable() {
        return state == State.STABLE || (state == State.STORING && isGenerationStored());
    }

    void add(ClassicMember member, Consumer<JoinResult> reply, long nowMillis) {
        members.add(member);
        member.awaitingJoin = reply;
        if (state == State.EMPTY || (state == State.PREPARING_REBALANCE && initial)) {
            notBeforeMillis = nowMillis + initialDelay.toMillis();
        }
        prepare(member.id + " has joined", nowMillis);
    }

    /**
     * Replaces a static member by its restarted process. That keeps the assignment unless it changes the group's protocol or its
     * own topics. The rest of a subscription describes the process's history, and differs after every restart.
     */
    void replace(
            ClassicMember former, ClassicMember next, boolean canSkip, Consumer<JoinResult> reply, long nowMillis) {
        boolean leads = former.id.equals(leader);
        responses.failPending(former, Errors.FENCED_INSTANCE_ID);
        members.replace(former, next);
        leader = leads ? next.id : leader;
        next.awaitingJoin = reply;
        String why = next.id + " has replaced " + former.id;
        if ((state == State.STABLE || state == State.STORING)
                && former.assignment != null
                && members.vote().equals(protocol)
                && topicsOf(former).equals(topicsOf(next))) {
            next.assignment = former.assignment;
            next.replacedLeader = leads && !canSkip ? Optional.of(former.id) : Optional.empty();
            reason = state == State.STABLE ? why : reason;
            store();
        } else {
            prepare(why, nowMillis);
        }
    }

    private Optional<SortedSet<String>> topicsOf(ClassicMember member) {
        return type.equals(ClassicProtocol.CONSUMER_TYPE)
                ? ConsumerProtocol.topics(member.subscription(protocol))
                : Optional.empty();
    }

    void remove(ClassicMember member) {
        members.remove(member);
        responses.failPending(member, Errors.UNKNOWN_MEMBER_ID);
    }

    void evict(ClassicMember member, String why) {
        events.add(new RebalanceEvent.MemberRemoved(member.id + why));
        remove(member);
    }

    /** Reacts to a membership change: starts a rebalance, or tries to complete the join phase of the current one. */
    void prepare(String why, long nowMillis) {
        if (members.isEmpty()) {
            becomeEmpty(why);
            return;
        }
        if (state != State.PREPARING_REBALANCE) {
            members.all()
                    .forEach(member -> responses.completeSync(
                            member, SyncResult.refused(Errors.REBALANCE_IN_PROGRESS), nowMillis));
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
            becomeEmpty("no member has rejoined within the rebalance timeout");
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
        members.all().forEach(member -> responses.completeJoin(member, joined(member, false), nowMillis));
    }

    /** @param skip whether the assignment stays as it is, after a static member was replaced */
    JoinResult joined(ClassicMember member, boolean skip) {
        String named = skip ? member.replacedLeader.orElse(leader) : leader;
        boolean leads = member.id.equals(named);
        List<JoinResult.Subscriber> all = leads ? members.subscribers(protocol) : List.of();
        return new JoinResult(Errors.NONE, member.id, generation, type, protocol, named, all, leads && skip);
    }

    /** Takes a valid SyncGroup request. That of the leader completes the generation. */
    void onSync(
            ClassicMember member, Map<String, OpaqueBytes> assignments, Consumer<SyncResult> reply, long nowMillis) {
        // supersedes an earlier request
        responses.completeSync(member, SyncResult.refused(Errors.REBALANCE_IN_PROGRESS), nowMillis);
        member.awaitingSync = reply;
        member.owesSync = false;
        if (state == State.COMPLETING_REBALANCE && member.id.equals(leader)) {
            members.all().forEach(each -> each.assignment = assignments.getOrDefault(each.id, OpaqueBytes.NONE));
            store();
        } else if (state == State.STABLE && member.assignment == null) {
            prepare("the assignment was too large to store", nowMillis);
        } else if (state == State.STABLE) {
            responses.completeSync(member, assignmentOf(member), nowMillis);
        }
    }

    private SyncResult assignmentOf(ClassicMember member) {
        OpaqueBytes assignment = member.assignment;
        return new SyncResult(Errors.NONE, type, protocol, assignment == null ? OpaqueBytes.NONE : assignment);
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
            if (!isGenerationStored()) {
                events.add(
                        new RebalanceEvent.Completed(generation, members.all().size()));
            }
            storedGeneration = generation;
            members.all().forEach(member -> responses.completeJoin(member, joined(member, true), nowMillis));
            members.all().forEach(member -> responses.completeSync(member, assignmentOf(member), nowMillis));
        }
    }

    /** Reports that storing a generation failed, or that the outcome is unknown. */
    void onStoreFailed(int number, Errors why, long nowMillis) {
        boolean last = writes.completed(number);
        if (last && state == State.EMPTY) {
            stored = why == Errors.NOT_COORDINATOR || why == Errors.REBALANCE_IN_PROGRESS; // retried by the next tick
        } else if (last && state == State.STORING) {
            members.all().forEach(member -> responses.completeSync(member, SyncResult.refused(why), nowMillis));
            prepare("generation " + generation + " could not be stored", nowMillis);
        }
    }

    /** Stops handing out assignments, because the group is about to become server-assigned. */
    void beginUpgrade(long nowMillis) {
        upgrading = true;
        prepare("a member uses the consumer protocol", nowMillis);
    }

    /** Lets the rebalance proceed after an upgrade has failed. If it is applied late, the next generation is rejected. */
    void endUpgrade() {
        upgrading = false;
    }

    /** Enforces the session and rebalance timeouts. */
    void tick(long nowMillis) {
        members.expirePending(nowMillis);
        boolean late = awaitsSync() && nowMillis >= deadlineMillis;
        List<ClassicMember> gone = members.all().stream()
                .filter(member -> nowMillis >= member.expiryMillis() || (late && member.owesSync))
                .toList();
        String why = late
                ? " has not sent SyncGroup within the rebalance timeout"
                : " has sent no heartbeat within the session timeout";
        gone.forEach(member -> evict(member, why));
        if (!gone.isEmpty()) {
            prepare(gone.get(0).id + why, nowMillis);
        } else if (state == State.PREPARING_REBALANCE) {
            tryCompleteJoin(nowMillis);
        } else if (state == State.EMPTY) {
            becomeEmpty("the last member has left");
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
}

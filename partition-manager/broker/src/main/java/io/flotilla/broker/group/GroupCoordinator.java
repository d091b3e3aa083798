package io.flotilla.broker.group;

import io.flotilla.broker.config.coordinator.GroupSettings;
import io.flotilla.broker.group.upkeep.GroupUpkeep;
import io.flotilla.broker.group.upkeep.TopicChangeDetector;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.GroupResult;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.time.LeaseClock;
import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordinator of all consumer groups, active while this broker leads the metadata group. Otherwise it fails with NOT_LEADER.
 * Each join, leave, timeout or subscription change is proposed to the metadata group, which computes the rebalance.
 *
 * <p>Threading: every method may be called by any thread and returns at once.
 */
public final class GroupCoordinator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCoordinator.class);

    /** How often leadership, member timeouts and topics are checked. */
    private static final Duration TICK = Duration.ofMillis(200);

    /** A tick this late means that the process or machine was paused and could not receive heartbeats. */
    private static final Duration PROCESS_PAUSE_MIN = Duration.ofSeconds(2);

    private final GroupStore store;

    /** How many joins of classic members each server-assigned group has in flight. */
    private final Map<String, Integer> classicJoins = new ConcurrentHashMap<>();

    private final GroupSettings settings;
    private final SteadyClock clock;
    private final LeaseClock sessionClock;
    private final CommitBatcher commits;
    private final CommitOrder commitOrder = new CommitOrder();
    private final StartPolicies starts = new StartPolicies();
    private final GroupViews views = new GroupViews(this);
    private final RebalanceLog rebalanceLog;
    private final AtomicLong rebalances = new AtomicLong();
    private @Nullable ScheduledFuture<?> ticking;

    // Guarded by this.
    private final MemberTimeouts members = new MemberTimeouts();
    private final TopicChangeDetector topics = new TopicChangeDetector();
    private final GroupUpkeep upkeep;
    private final Map<String, Map<String, MemberSession>> sessions = new HashMap<>();
    private final Set<MemberKey> leaving = new HashSet<>();
    private long term;
    private boolean coordinating;
    private CompletableFuture<?> upkeepInFlight = CompletableFuture.completedFuture(null);
    private long lastTickMillis;

    /** Creates a coordinator whose owner calls {@link #tick}. */
    GroupCoordinator(GroupStore store, GroupSettings settings, SteadyClock clock, LeaseClock sessionClock) {
        this.store = store;
        this.settings = settings;
        this.clock = clock;
        this.sessionClock = sessionClock;
        this.rebalanceLog = new RebalanceLog(sessionClock::millis);
        this.commits = new CommitBatcher(store, clock, settings.commitsWaitingMax());
        this.upkeep =
                new GroupUpkeep(settings.offsetsRetention(), settings.kafka().expiryInterval(), settings::downgrades);
    }

    /**
     * The caller owns the coordinator.
     *
     * @param clock measures how long groups are idle
     * @param timer runs the ticks, which are short
     */
    public static GroupCoordinator start(
            GroupStore store, GroupSettings settings, SteadyClock clock, ScheduledExecutorService timer) {
        GroupCoordinator coordinator = new GroupCoordinator(store, settings, clock, LeaseClock.system());
        long millis = TICK.toMillis();
        BackgroundTask task = new BackgroundTask("coordinating consumer groups", coordinator::tick);
        coordinator.ticking = timer.scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS);
        return coordinator;
    }

    public SteadyClock clock() {
        return clock;
    }

    public GroupSettings settings() {
        return settings;
    }

    /** Returns the time of the session clock, in milliseconds. */
    private long nowMillis() {
        return sessionClock.millis();
    }

    /**
     * Checks that this broker is the coordinator.
     *
     * @throws NotLeader with the leader if it is known
     * @throws Refused   LEADER_NOT_READY
     */
    public void requireCoordinator() {
        if (!isCoordinator()) {
            Leadership now = store.leadership();
            if (now.isLeader()) {
                throw new Refused(
                        ErrorCode.LEADER_NOT_READY,
                        "this broker has just become coordinator of the consumer groups; retry in a moment");
            }
            throw new NotLeader(
                    "this broker does not coordinate consumer groups: ask the leader of the metadata",
                    Math.toIntExact(now.term()),
                    now.leader().map(PeerId::nodeId));
        }
    }

    /** Returns whether this broker is the coordinator, and resets the in-memory state if leadership has changed. */
    public boolean isCoordinator() {
        Leadership now = store.leadership();
        boolean leads = now.isLeader() && now.ready();
        Map<String, Map<String, MemberSession>> ended;
        synchronized (this) {
            if (leads == coordinating && (!leads || now.term() == term)) {
                return leads;
            }
            ended = new HashMap<>(sessions);
            sessions.clear();
            members.reset();
            topics.reset();
            leaving.clear();
            rebalanceLog.startAt(store.groups());
            coordinating = leads;
            term = now.term();
            lastTickMillis = nowMillis(); // there were no ticks before
            upkeep.reset(lastTickMillis);
        }
        LOG.info(
                leads
                        ? "coordinates consumer groups term={} groups={}"
                        : "coordinates consumer groups no more term={} groups={}",
                now.term(),
                store.groups().size());
        Optional<Integer> leader = leads ? Optional.empty() : now.leader().map(PeerId::nodeId);
        ended.values().forEach(ofGroup -> ofGroup.values().forEach(session -> session.moved(leader)));
        return leads;
    }

    /** Returns the term in which this broker became the coordinator. */
    public synchronized long term() {
        return term;
    }

    /** Returns the groups as last applied on this broker, without a read barrier. */
    public Groups groups() {
        return store.groups();
    }

    /** Returns the transactional ids as last applied on this broker. */
    public Transactions transactions() {
        return store.transactions();
    }

    public MetadataImage image() {
        return store.image();
    }

    /** Returns the views used to list and describe groups. */
    public GroupViews views() {
        return views;
    }

    /** Logs a step of a classic group's rebalance. The coordinator finds those of other groups in the metadata. */
    public void log(String group, RebalanceEvent event) {
        rebalanceLog.log(group, event);
    }

    /** Returns the start policies that members have reported. */
    public StartPolicies starts() {
        return starts;
    }

    /** Reads all groups linearizably: the result includes every commit acknowledged before the call. */
    public CompletableFuture<Groups> read() {
        requireCoordinator();
        return store.readBarrier().thenApply(nothing -> store.groups());
    }

    /** The groups, and the transactions that may still change their offsets. */
    public record StableRead(Transactions transactions, Groups groups) {}

    /** Like {@link #read}. The groups are read last, so they have the offsets of every transaction that is no longer open. */
    public CompletableFuture<StableRead> readStable() {
        return read().thenApply(confirmed -> new StableRead(store.transactions(), store.groups()));
    }

    /** Returns a member's current state; empty if it is not a member. */
    public Optional<GroupMember> member(MemberKey key) {
        return store.groups()
                .group(key.group())
                .map(GroupEntry::group)
                .flatMap((ConsumerGroup group) -> group.member(key.memberId()));
    }

    /**
     * Joins or rejoins a member that has opened a stream.
     *
     * @param returning whether it claims to be a member already
     * @param version of the last assignment, which this call acknowledges
     */
    public CompletableFuture<Void> open(
            String group,
            MemberInfo info,
            SortedSet<String> names,
            boolean returning,
            int version,
            MemberSession session) {
        MemberKey key = new MemberKey(group, info.id());
        return join(group, info, names, returning).thenCompose(nothing -> {
            register(key, session);
            return acknowledge(key, version);
        });
    }

    /**
     * Joins or rejoins a member. A member without a stream must poll for changes of its assignment.
     *
     * @param returning whether it claims to be a member already
     */
    public CompletableFuture<Void> join(String group, MemberInfo info, SortedSet<String> names, boolean returning) {
        requireCoordinator();
        boolean asBefore = member(new MemberKey(group, info.id()))
                .filter(member -> !member.away() && member.topics().equals(names))
                .isPresent();
        return asBefore
                ? CompletableFuture.completedFuture(null)
                : change(group, new GroupCommand.Join(group, info, names, returning, clock.millis()))
                        .thenApply(done -> null);
    }

    private void register(MemberKey key, MemberSession session) {
        MemberSession former;
        synchronized (this) {
            if (!coordinating) {
                session.moved(Optional.empty());
                return;
            }
            members.heartbeat(key, nowMillis());
            former = sessions.computeIfAbsent(key.group(), name -> new HashMap<>())
                    .put(key.memberId(), session);
        }
        if (former != null && former != session) {
            former.replaced();
        }
    }

    /** Removes a closed session. The member stays in the group. */
    public synchronized void closed(MemberKey key, MemberSession session) {
        Map<String, MemberSession> ofGroup = sessions.get(key.group());
        if (ofGroup != null && ofGroup.remove(key.memberId(), session) && ofGroup.isEmpty()) {
            sessions.remove(key.group());
        }
    }

    /**
     * Records a heartbeat.
     *
     * @throws Refused UNKNOWN_MEMBER if it is not a member
     */
    public void heartbeat(MemberKey key) {
        requireCoordinator();
        if (member(key).isEmpty()) {
            throw unknownMember(key);
        }
        synchronized (this) {
            members.heartbeat(key, nowMillis());
        }
    }

    /** Records a heartbeat of a classic group's member, whose timeouts the Kafka listener enforces. */
    public synchronized void recordClassicHeartbeat(MemberKey key) {
        members.heartbeat(key, nowMillis());
    }

    /** Records the epoch in a response to a member that polls. Its stored epoch may advance before it polls again. */
    public synchronized void recordSentEpoch(MemberKey key, int epoch) {
        members.sent(key, epoch, nowMillis());
    }

    /** Returns the last epoch that this coordinator has sent to a member that polls. */
    public synchronized OptionalInt sentEpoch(MemberKey key) {
        return members.sentEpoch(key);
    }

    /** Returns the error for a client that is not a member. */
    public static Refused unknownMember(MemberKey key) {
        return new Refused(
                ErrorCode.UNKNOWN_MEMBER,
                "'" + key.memberId() + "' is no member of group '" + key.group()
                        + "' (any more): stop reading, and join again under a new member id",
                Map.of("group", key.group(), "member_id", key.memberId()));
    }

    /** Records that the member has carried out the assignment of this version. */
    public CompletableFuture<Void> acknowledge(MemberKey key, int version) {
        heartbeat(key);
        boolean completesRevocation = member(key).stream()
                .flatMap(member -> member.revoking().values().stream())
                .anyMatch(revocation -> revocation.version() <= version);
        return completesRevocation
                ? change(key.group(), new GroupCommand.Acknowledge(key.group(), key.memberId(), version))
                        .thenApply(done -> null)
                : CompletableFuture.completedFuture(null);
    }

    /** Changes a member's subscription at its request. */
    public CompletableFuture<Void> subscribe(MemberKey key, SortedSet<String> names) {
        heartbeat(key);
        return follow(key, names);
    }

    /** Updates a member's topics because its pattern now matches others. This does not count as a heartbeat. */
    public CompletableFuture<Void> follow(MemberKey key, SortedSet<String> names) {
        requireCoordinator();
        return change(key.group(), new GroupCommand.Subscribe(key.group(), key.memberId(), names, clock.millis()))
                .thenApply(done -> null);
    }

    /** @param keepPlace whether a static member keeps its assignment */
    public CompletableFuture<Void> leave(MemberKey key, boolean keepPlace) {
        heartbeat(key);
        return change(
                        key.group(),
                        new GroupCommand.Leave(
                                key.group(), key.memberId(), keepPlace, key.memberId() + " has left", clock.millis()))
                .thenCompose(done -> downgradeIfDue(key.group(), false));
    }

    /**
     * Runs the join of a classic member, and then makes its group classic if no other members are left. No tick does that meanwhile, since it would not keep the assignment.
     *
     * @param keepAssignment see {@link GroupCommand.Downgrade}
     */
    public <T> CompletableFuture<T> downgradeAfter(
            String group, boolean keepAssignment, Supplier<CompletableFuture<T>> join) {
        classicJoins.merge(group, 1, Integer::sum);
        return CompletableFuture.completedFuture(join)
                .thenCompose(Supplier::get)
                .thenCompose(result -> downgradeIfDue(group, keepAssignment).thenApply(done -> result))
                .whenComplete((result, failure) ->
                        classicJoins.computeIfPresent(group, (name, count) -> count == 1 ? null : count - 1));
    }

    /** It never fails, since the next tick would retry. */
    private CompletableFuture<Void> downgradeIfDue(String group, boolean keepAssignment) {
        boolean due = groups().group(group)
                .filter(entry -> entry.isServerAssigned() && settings.downgrades(entry.group()))
                .isPresent();
        return due
                ? propose(new GroupCommand.Downgrade(group, keepAssignment, clock.millis()))
                        .handle((done, failure) -> null)
                : CompletableFuture.completedFuture(null);
    }

    /** Commits offsets, batched with concurrent commits. */
    public CompletableFuture<GroupResult.CommitResult> commit(GroupCommand.Commit commit) {
        requireCoordinator();
        commit.member().ifPresent(member -> {
            synchronized (this) {
                MemberKey key = new MemberKey(commit.group(), member.id());
                if (member(key).isPresent()) {
                    members.heartbeat(key, nowMillis());
                }
            }
        });
        return commits.commit(commit);
    }

    /**
     * Like {@link #commit(GroupCommand.Commit)}, but fails with CONFLICT if a later commit of the same member has arrived.
     *
     * @param sequence rises with each commit of the member; 0 if its client does not number them
     */
    public CompletableFuture<GroupResult.CommitResult> commit(GroupCommand.Commit commit, long sequence) {
        return commit.member()
                .map(committer -> new MemberKey(commit.group(), committer.id()))
                .filter(key -> sequence > 0 && member(key).isPresent())
                .map(key -> commitOrder.admit(key, sequence, () -> commit(commit)))
                .orElseGet(() -> commit(commit));
    }

    /** Replicates a change through the metadata group, and then notifies the group's sessions. */
    public CompletableFuture<GroupResult> change(String group, GroupCommand command) {
        requireCoordinator();
        return propose(command).thenApply(result -> {
            sessionsOf(group).forEach(MemberSession::membershipChanged);
            return result;
        });
    }

    private CompletableFuture<GroupResult> propose(GroupCommand command) {
        return store.propose(new MetadataCommand.ChangeGroups(command)).thenApply(outcome -> {
            GroupResult result = outcome.resultAs(Result.GroupsChanged.class).change();
            if (result instanceof GroupResult.Changed changed) {
                rebalances.addAndGet(changed.rebalances());
            }
            return result;
        });
    }

    private synchronized List<MemberSession> sessionsOf(String group) {
        return List.copyOf(sessions.getOrDefault(group, Map.of()).values());
    }

    private synchronized List<MemberSession> allSessions() {
        return sessions.values().stream()
                .flatMap(ofGroup -> ofGroup.values().stream())
                .toList();
    }

    /** Returns the milliseconds since a member's last heartbeat; empty if there was none. */
    public synchronized OptionalLong silentMillis(MemberKey key) {
        return members.silentMillis(key, nowMillis());
    }

    /** Returns the milliseconds that a member has left to acknowledge a revocation; empty if none is pending. */
    public synchronized OptionalLong revocationLeftMillis(MemberKey key, GroupMember member) {
        return members.revocationLeftMillis(key, member, nowMillis());
    }

    /** Returns the number of rebalances that this broker has triggered. */
    public long rebalances() {
        return rebalances.get();
    }

    /** Returns the number of offsets committed through this broker. */
    public long commits() {
        return commits.committed();
    }

    /** Returns the number of metadata entries used for offset commits. */
    public long commitEntries() {
        return commits.entries();
    }

    void tick() {
        commitOrder.retain(key -> member(key).isPresent());
        if (!isCoordinator()) {
            return;
        }
        MetadataImage image = store.image(); // first: a group that changes later has seen these topics
        Groups groups = store.groups();
        long now = nowMillis();
        List<MemberTimeouts.Overdue> overdue;
        boolean topicsChanged;
        List<GroupCommand> commands;
        CompletableFuture<Void> proposed = new CompletableFuture<>();
        synchronized (this) {
            if (now - lastTickMillis > PROCESS_PAUSE_MIN.toMillis()) {
                LOG.warn("stood still and heard of no member of a consumer group millis={}", now - lastTickMillis);
                members.reset();
            }
            lastTickMillis = now;
            overdue = members.overdue(groups, now).stream()
                    .filter(member -> leaving.add(member.member()))
                    .toList();
            topicsChanged = upkeepInFlight.isDone() && topics.changed(image);
            commands = upkeepInFlight.isDone()
                    ? upkeep.commands(groups, image, topicsChanged, now, clock.millis()).stream()
                            .filter(command -> !(command instanceof GroupCommand.Downgrade downgrade
                                    && classicJoins.containsKey(downgrade.group())))
                            .toList()
                    : List.of();
            upkeepInFlight = commands.isEmpty() ? upkeepInFlight : proposed;
        }
        rebalanceLog.follow(groups);
        overdue.forEach(this::remove);
        var unused = CompletableFuture.allOf(
                        commands.stream().map(this::proposeUpkeep).toArray(CompletableFuture[]::new))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        synchronized (this) {
                            topics.reset(); // the next tick retries; expiry waits for its next check
                        }
                    }
                    proposed.complete(null);
                    if (topicsChanged) { // they also match their patterns again
                        allSessions().forEach(MemberSession::membershipChanged);
                    }
                });
    }

    private CompletableFuture<GroupResult> proposeUpkeep(GroupCommand command) {
        return propose(command).whenComplete((result, failure) -> {
            if (!(command instanceof GroupCommand.FollowTopics) && result instanceof GroupResult.Changed changed) {
                rebalanceLog.countRemovedGroups(changed.removed());
            }
        });
    }

    private void remove(MemberTimeouts.Overdue overdue) {
        MemberKey key = overdue.member();
        rebalanceLog.log(key.group(), new RebalanceEvent.MemberRemoved(overdue.reason()));
        GroupCommand.Leave leave =
                new GroupCommand.Leave(key.group(), key.memberId(), false, overdue.reason(), clock.millis());
        var unused = propose(leave).whenComplete((done, failure) -> {
            synchronized (this) {
                leaving.remove(key); // after a failure the next tick retries
            }
            sessionsOf(key.group()).forEach(MemberSession::membershipChanged);
        });
    }

    @Override
    public void close() {
        ScheduledFuture<?> running = ticking;
        if (running != null) {
            running.cancel(false);
        }
    }
}

package io.flotilla.broker.group;

import io.flotilla.broker.config.coordinator.GroupSettings;
import io.flotilla.broker.group.upkeep.GroupUpkeep;
import io.flotilla.broker.group.upkeep.UpkeepProposer;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.GroupResult;
import io.flotilla.metadata.group.Groups;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordinator of all consumer groups, active while this broker leads the metadata group. Otherwise it fails with NOT_LEADER.
 * It follows that leadership, and reads and changes the replicated groups on behalf of each kind of group.
 *
 * <p>Threading: every method may be called by any thread and returns at once.
 */
public final class GroupCoordinator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCoordinator.class);

    /** How often leadership, member timeouts and topics are checked. */
    private static final Duration TICK = Duration.ofMillis(200);

    private final GroupStore store;
    private final GroupSettings settings;
    private final SteadyClock clock;
    private final LeaseClock sessionClock;
    private final CommitBatcher commits;
    private final OffsetCommits offsets;
    private final MemberSessions sessions;
    private final ServerAssignedGroups serverAssigned;
    private final UpkeepProposer upkeep;
    private final StartPolicies starts = new StartPolicies();
    private final GroupViews views = new GroupViews(this);
    private final RebalanceLog rebalanceLog;
    private final AtomicLong rebalances = new AtomicLong();
    private @Nullable ScheduledFuture<?> ticking;

    // Guarded by this.
    private long term;
    private boolean coordinating;

    /** Creates a coordinator whose owner calls {@link #tick}. */
    GroupCoordinator(GroupStore store, GroupSettings settings, SteadyClock clock, LeaseClock sessionClock) {
        this.store = store;
        this.settings = settings;
        this.clock = clock;
        this.sessionClock = sessionClock;
        this.rebalanceLog = new RebalanceLog(sessionClock::millis);
        this.commits = new CommitBatcher(store, clock, settings.commitsWaitingMax());
        this.offsets = new OffsetCommits(this, commits);
        this.sessions = new MemberSessions(this, sessionClock);
        this.serverAssigned = new ServerAssignedGroups(this, sessions, clock);
        GroupUpkeep rules =
                new GroupUpkeep(settings.offsetsRetention(), settings.kafka().expiryInterval(), settings::downgrades);
        this.upkeep = new UpkeepProposer(this, rules, this::proposeUpkeep, serverAssigned::defers);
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

    public ServerAssignedGroups serverAssigned() {
        return serverAssigned;
    }

    public MemberSessions sessions() {
        return sessions;
    }

    public OffsetCommits offsets() {
        return offsets;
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
                        "this broker has just become the group coordinator; retry in a moment");
            }
            throw new NotLeader(
                    "this broker is not the group coordinator; send the request to the metadata leader",
                    Math.toIntExact(now.term()),
                    now.leader().map(PeerId::nodeId));
        }
    }

    /** Returns whether this broker is the coordinator, and resets the in-memory state if leadership has changed. */
    public boolean isCoordinator() {
        Leadership now = store.leadership();
        boolean leads = now.isLeader() && now.ready();
        List<MemberSession> ended;
        synchronized (this) {
            if (leads == coordinating && (!leads || now.term() == term)) {
                return leads;
            }
            ended = sessions.reset(leads);
            upkeep.reset(sessionClock.millis());
            rebalanceLog.startAt(store.groups());
            coordinating = leads;
            term = now.term();
        }
        LOG.info(
                leads
                        ? "became group coordinator term={} groups={}"
                        : "resigned as group coordinator term={} groups={}",
                now.term(),
                store.groups().size());
        Optional<Integer> leader = leads ? Optional.empty() : now.leader().map(PeerId::nodeId);
        ended.forEach(session -> session.moved(leader));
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

    /** Logs a step of a rebalance that the coordinator cannot find in the metadata, such as those of classic groups. */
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
        return store.groups().group(key.group()).map(GroupEntry::group).flatMap(group -> group.member(key.memberId()));
    }

    /** Replicates a change through the metadata group, and then notifies the group's sessions. */
    public CompletableFuture<GroupResult> change(String group, GroupCommand command) {
        requireCoordinator();
        return propose(command).thenApply(result -> {
            sessions.of(group).forEach(MemberSession::membershipChanged);
            return result;
        });
    }

    /** Replicates a change without notifying any session. */
    CompletableFuture<GroupResult> propose(GroupCommand command) {
        return store.propose(new MetadataCommand.ChangeGroups(command)).thenApply(outcome -> {
            GroupResult result = outcome.resultAs(Result.GroupsChanged.class).change();
            if (result instanceof GroupResult.Changed changed) {
                rebalances.addAndGet(changed.rebalances());
            }
            return result;
        });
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
        offsets.forgetDepartedMembers();
        if (!isCoordinator()) {
            return;
        }
        MetadataImage image = store.image(); // first: a group that changes later has seen these topics
        Groups groups = store.groups();
        long now = sessionClock.millis();
        List<MemberTimeouts.Overdue> overdue = sessions.takeOverdue(groups, now);
        rebalanceLog.follow(groups);
        overdue.forEach(serverAssigned::remove);
        // After a change of topics, the sessions also match their patterns again.
        upkeep.tick(groups, image, now, clock.millis(), () -> sessions.all().forEach(MemberSession::membershipChanged));
    }

    private CompletableFuture<GroupResult> proposeUpkeep(GroupCommand command) {
        return propose(command).whenComplete((result, failure) -> {
            if (!(command instanceof GroupCommand.FollowTopics) && result instanceof GroupResult.Changed changed) {
                rebalanceLog.countRemovedGroups(changed.removed());
            }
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

package io.flotilla.client.group;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.GroupSettings;
import io.flotilla.client.transport.Channels;
import io.flotilla.client.transport.EventLoop;
import io.flotilla.client.transport.Failure;
import io.flotilla.client.transport.GroupRequests;
import io.flotilla.client.transport.GroupStream;
import io.flotilla.client.transport.LeaderHint;
import io.flotilla.client.transport.RetrySchedule;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.time.LeaseClock;
import io.flotilla.protocol.v1.GoAway;
import io.flotilla.protocol.v1.GoAwayReason;
import io.flotilla.protocol.v1.GroupAssignment;
import io.flotilla.protocol.v1.GroupSubscription;
import io.flotilla.protocol.v1.JoinGroupOpen;
import io.flotilla.protocol.v1.JoinGroupOpened;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a consumer in its group. It reopens the stream to the coordinator whenever it breaks, sends heartbeats, and
 * holds the newest assignment for the application's thread to apply. When the membership is lost, it rejoins with a new
 * member id.
 *
 * <p>Threading: thread-safe. Events and timers run on the client's event loop, under this object's lock.
 * {@code onChange} is called with the lock held and must not block.
 */
final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    /** The stream is closed after this many unacknowledged heartbeats, well before the session times out. */
    private static final int HEARTBEATS_MISSED_MAX = 3;

    /**
     * The longest time between two checks. A new coordinator may want heartbeats more often than the previous one, and
     * must not have to wait for the old interval.
     */
    private static final long TICK_NANOS = Duration.ofMillis(500).toNanos();

    private final ClientSettings client;
    private final GroupSettings settings;
    private final Channels channels;
    private final CoordinatorLocator coordinatorLocator;
    private final EventLoop loop;
    private final Runnable onChange;
    private final RetrySchedule backoff;

    /** Measures the session timeout. The poll interval is measured with {@link System#nanoTime}. */
    private final LeaseClock clock;

    @GuardedBy("this")
    private GroupSubscription subscription;

    @GuardedBy("this")
    private MemberSession session;

    @GuardedBy("this")
    private @Nullable CoordinatorStream stream;

    @GuardedBy("this")
    private long heartbeatNanos = TICK_NANOS;

    @GuardedBy("this")
    private long sessionTimeoutNanos;

    @GuardedBy("this")
    private int commitPartitionsMax = CommitRequests.PARTITIONS_MAX;

    @GuardedBy("this")
    private long polledNanos = System.nanoTime();

    @GuardedBy("this")
    private @Nullable Long inUseSinceNanos;

    @GuardedBy("this")
    private boolean parked;

    @GuardedBy("this")
    private @Nullable LogException fatal;

    @GuardedBy("this")
    private @Nullable CompletableFuture<Void> left;

    @GuardedBy("this")
    private boolean closed;

    /**
     * The membership's state, for the application's thread.
     *
     * @param session the session's number; when it changes, all partitions of the previous session are lost
     * @param memberId the id that commits must carry
     * @param assignment the newest assignment
     * @param commitPartitionsMax the coordinator's limit on partitions per commit
     */
    record Snapshot(int session, String memberId, Assignment assignment, int commitPartitionsMax) {}

    Membership(
            ClientSettings client,
            GroupSettings settings,
            Channels channels,
            CoordinatorLocator coordinatorLocator,
            EventLoop loop,
            Runnable onChange,
            LeaseClock clock) {
        this.client = client;
        this.settings = settings;
        this.channels = channels;
        this.coordinatorLocator = coordinatorLocator;
        this.loop = loop;
        this.onChange = onChange;
        this.clock = clock;
        this.session = new MemberSession(newMemberId(), clock.nanos());
        this.subscription = WireMember.subscription(settings.topics(), settings.topicPattern());
        this.sessionTimeoutNanos = settings.sessionTimeout().toNanos();
        this.backoff = RetrySchedule.of(client);
    }

    void start() {
        loop.execute(this::connect);
        loop.schedule(this::tick, TICK_NANOS);
    }

    // ---- called by the application's thread

    /**
     * Records a poll, and returns the current state.
     *
     * @throws LogException why the group rejects this member
     */
    synchronized Snapshot polled() {
        polledNanos = System.nanoTime();
        LogException refused = fatal;
        if (refused != null) {
            throw refused;
        }
        if (parked) {
            parked = false;
            loop.execute(this::connect);
        }
        return snapshot();
    }

    /**
     * Checks for expiry first, because after a suspension of the machine the application's thread may run before the
     * next tick.
     */
    synchronized Snapshot snapshot() {
        loseIfExpired();
        return new Snapshot(session.number(), session.memberId(), session.assignment(), commitPartitionsMax);
    }

    /** Acknowledges that the application's thread has applied an assignment of the given session. */
    synchronized void acknowledge(int sessionNumber, int version) {
        if (sessionNumber == session.number() && session.acknowledge(version)) {
            openStream().ifPresent(open -> open.acknowledge(version));
        }
    }

    synchronized void subscribe(Collection<String> topics, Optional<String> topicPattern) {
        subscription = WireMember.subscription(topics, topicPattern);
        openStream().ifPresent(open -> open.subscribe(subscription));
    }

    /** Leaves the group. The future completes when the coordinator has confirmed that, or cannot. */
    synchronized CompletableFuture<Void> leave() {
        closed = true;
        CompletableFuture<Void> done = new CompletableFuture<>();
        Optional<GroupRequests> open = openStream();
        if (open.isEmpty()) {
            dropStream();
            done.complete(null);
            return done;
        }
        left = done;
        open.get().leave(settings.instanceId().isPresent());
        return done;
    }

    /** Closes the stream, and lets the session time out. */
    synchronized void abandon() {
        closed = true;
        dropStream();
    }

    @GuardedBy("this")
    private Optional<GroupRequests> openStream() {
        return Optional.ofNullable(stream).flatMap(CoordinatorStream::requests);
    }

    @GuardedBy("this")
    private void dropStream() {
        CoordinatorStream current = stream;
        stream = null;
        if (current != null) {
            current.cancel();
        }
    }

    // ---- the stream, on the loop

    private synchronized void connect() {
        if (closed || parked || fatal != null || stream != null) {
            return;
        }
        BrokerAddress broker = coordinatorLocator.broker();
        JoinGroupOpen first = WireMember.opening(settings, subscription, session);
        CoordinatorStream opening = new CoordinatorStream(broker, clock.nanos());
        stream = opening;
        try {
            opening.opening(GroupStream.open(channels, broker, first, new Events(opening)));
        } catch (LogException clientClosed) {
            stream = null;
        }
    }

    @GuardedBy("this")
    private void reconnect(boolean coordinatorNamed) {
        loop.schedule(this::connect, backoff.nextDelayNanos(coordinatorNamed));
    }

    private void tick() {
        long next;
        synchronized (this) {
            if (closed || loop.isClosed()) {
                return;
            }
            checkSession();
            next = Math.min(TICK_NANOS, heartbeatNanos);
        }
        loop.schedule(this::tick, next);
    }

    @GuardedBy("this")
    private void checkSession() {
        if (!parked
                && System.nanoTime() - polledNanos > settings.pollIntervalMax().toNanos()) {
            park();
            return;
        }
        loseIfExpired();
        long now = clock.nanos();
        CoordinatorStream current = stream;
        if (current == null) {
            return;
        }
        long silenceMax = Math.max(
                heartbeatNanos * HEARTBEATS_MISSED_MAX,
                client.leaderCheckInterval().toNanos());
        if (current.isSilent(now, client.attemptTimeout().toNanos(), silenceMax)) {
            onSilence(current);
        } else {
            current.heartbeatIfDue(now, heartbeatNanos);
        }
    }

    @GuardedBy("this")
    private void loseIfExpired() {
        if (!closed && session.isExpired(clock.nanos(), sessionTimeoutNanos)) {
            lose("no coordinator has responded within the session timeout");
        }
    }

    @GuardedBy("this")
    private void onSilence(CoordinatorStream current) {
        LOG.info("coordinator stopped responding group={} broker={}", settings.group(), current.broker);
        dropStream();
        channels.reconnect(current.broker);
        coordinatorLocator.failed(
                current.broker, Failure.of(ErrorCode.TIMEOUT, "broker " + current.broker + " stopped responding"));
        reconnect(false);
    }

    /**
     * Leaves the group until the next poll, so that a consumer that is not polled does not hold on to its partitions.
     */
    @GuardedBy("this")
    private void park() {
        LOG.warn(
                "left the group, since the consumer was not polled group={} member={} pollIntervalMaxMillis={}",
                settings.group(),
                session.memberId(),
                settings.pollIntervalMax().toMillis());
        openStream().ifPresent(open -> open.leave(false));
        parked = true;
        stream = null; // the coordinator ends the stream
        session = session.next(newMemberId(), clock.nanos());
        onChange.run();
    }

    @GuardedBy("this")
    private void lose(String reason) {
        LOG.warn("lost the membership group={} member={} reason={}", settings.group(), session.memberId(), reason);
        session = session.next(newMemberId(), clock.nanos());
        dropStream();
        reconnect(true);
        onChange.run();
    }

    private static String newMemberId() {
        return UUID.randomUUID().toString();
    }

    // ---- responses

    /** Passes the stream's events to the loop, in order. */
    private final class Events implements GroupStream.Listener {
        private final CoordinatorStream from;

        Events(CoordinatorStream from) {
            this.from = from;
        }

        @Override
        public void opened(JoinGroupOpened opened) {
            loop.execute(() -> onOpened(from, opened));
        }

        @Override
        public void assignment(GroupAssignment assignment) {
            long arrivedNanos = System.nanoTime();
            loop.execute(() -> onAssignment(from, Assignment.of(assignment, arrivedNanos)));
        }

        @Override
        public void heartbeat() {
            loop.execute(() -> onHeartbeat(from));
        }

        @Override
        public void goAway(GoAway goAway) {
            loop.execute(() -> onGoAway(from, goAway));
        }

        @Override
        public void closed(Failure failure) {
            loop.execute(() -> onClosed(from, coordinatorLocator.classify(from.broker, failure)));
        }
    }

    private synchronized void onOpened(CoordinatorStream from, JoinGroupOpened opened) {
        if (from != stream) {
            return;
        }
        from.opened(clock.nanos());
        inUseSinceNanos = null;
        backoff.succeeded();
        coordinatorLocator.confirmed(from.broker);
        session.confirmed(opened.getMemberEpoch(), from.sinceNanos());
        heartbeatNanos = nanosOf(opened.getHeartbeatInterval());
        sessionTimeoutNanos = nanosOf(opened.getSessionTimeout());
        commitPartitionsMax =
                opened.getMaxCommitPartitions() > 0 ? opened.getMaxCommitPartitions() : CommitRequests.PARTITIONS_MAX;
        LOG.debug(
                "joined the group group={} member={} coordinator={}",
                settings.group(),
                session.memberId(),
                from.broker);
        // Changes that were made while the stream was opening are not in its first message.
        from.requests().ifPresent(open -> {
            open.subscribe(subscription);
            if (session.acknowledged() > 0) {
                open.acknowledge(session.acknowledged());
            }
        });
    }

    private static long nanosOf(com.google.protobuf.Duration duration) {
        return Duration.ofSeconds(duration.getSeconds(), duration.getNanos()).toNanos();
    }

    private synchronized void onHeartbeat(CoordinatorStream from) {
        OptionalLong sentNanos = from.heartbeatAcknowledged(clock.nanos());
        if (from == stream && sentNanos.isPresent()) {
            session.heartbeatAcknowledged(sentNanos.getAsLong());
        }
    }

    private synchronized void onAssignment(CoordinatorStream from, Assignment assignment) {
        if (from != stream) {
            return;
        }
        from.received(clock.nanos());
        session.assigned(assignment);
        onChange.run();
    }

    private synchronized void onGoAway(CoordinatorStream from, GoAway goAway) {
        if (from != stream) {
            return;
        }
        LOG.debug("received GoAway group={} broker={} reason={}", settings.group(), from.broker, goAway.getReason());
        CompletableFuture<Void> leaving = left;
        if (leaving != null) { // the pending leave is complete
            dropStream();
            leaving.complete(null);
            return;
        }
        if (goAway.getReason() == GoAwayReason.GO_AWAY_REASON_REPLACED) {
            lose("another stream has replaced it");
            return;
        }
        dropStream();
        Optional<BrokerAddress> next = goAway.hasLeader() ? LeaderHint.address(goAway.getLeader()) : Optional.empty();
        if (next.isPresent() && !next.get().equals(from.broker)) {
            coordinatorLocator.redirected(next.get());
            reconnect(true);
        } else {
            coordinatorLocator.failed(from.broker, Failure.of(ErrorCode.NOT_LEADER, goAway.getMessage()));
            reconnect(false);
        }
    }

    private synchronized void onClosed(CoordinatorStream from, Failure failure) {
        if (from != stream) {
            return;
        }
        stream = null;
        CompletableFuture<Void> leaving = left;
        if (leaving != null) {
            leaving.complete(null);
            return;
        }
        switch (failure.code()) {
            case UNKNOWN_MEMBER -> lose(String.valueOf(failure.cause().getMessage()));
            case INSTANCE_IN_USE -> awaitInstance(from, failure);
            default -> {
                if (coordinatorLocator.shouldRetry(from.broker, failure)) {
                    LOG.debug(
                            "group stream lost group={} broker={} cause={}",
                            settings.group(),
                            from.broker,
                            failure.cause().getMessage());
                    reconnect(coordinatorLocator.failed(from.broker, failure));
                } else {
                    refused(failure);
                }
            }
        }
    }

    /**
     * The previous process with this instance id may have died without leaving. It is then removed after its session
     * timeout.
     */
    @GuardedBy("this")
    private void awaitInstance(CoordinatorStream from, Failure failure) {
        long now = System.nanoTime();
        if (inUseSinceNanos == null) {
            inUseSinceNanos = now;
        }
        coordinatorLocator.confirmed(from.broker);
        if (now - inUseSinceNanos > 2 * sessionTimeoutNanos) {
            refused(failure);
        } else {
            reconnect(false);
        }
    }

    @GuardedBy("this")
    private void refused(Failure failure) {
        fatal = failure.cause();
        onChange.run();
    }
}

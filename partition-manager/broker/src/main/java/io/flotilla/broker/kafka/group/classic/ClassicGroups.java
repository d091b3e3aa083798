package io.flotilla.broker.kafka.group.classic;

import io.flotilla.broker.group.ClassicGroupReport;
import io.flotilla.broker.group.ClassicGroupReports;
import io.flotilla.broker.group.CoordinatorLookup;
import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.group.MemberKey;
import io.flotilla.broker.kafka.group.GroupErrors;
import io.flotilla.metadata.FeatureLevels;
import io.flotilla.metadata.group.ClassicProtocol;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupLimits;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.time.LeaseClock;
import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rebalances of all classic groups while this broker is the coordinator. The next coordinator continues from the stored
 * generations.
 *
 * <p>Threading: every method may be called by any thread and returns at once.
 */
public final class ClassicGroups implements ClassicGroupReports, AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(100);

    /** A tick this late means that the process was paused and could not receive heartbeats. */
    private static final Duration PROCESS_PAUSE_MIN = Duration.ofSeconds(2);

    /** The longest client id prefix of a member id, which is limited to {@link GroupLimits#MEMBER_ID_LENGTH_MAX} characters. */
    private static final int CLIENT_ID_CHARACTERS_MAX = 27;

    private final CoordinatorLookup access;
    private @Nullable ScheduledFuture<?> ticking;

    // Guarded by this.
    private final Map<String, ClassicGroup> groupsByName = new HashMap<>();
    private long term;
    private long lastTickMillis = nowMillis();

    private ClassicGroups(CoordinatorLookup access) {
        this.access = access;
    }

    /** The caller owns the groups. */
    public static ClassicGroups start(CoordinatorLookup access, ScheduledExecutorService timer) {
        ClassicGroups groups = new ClassicGroups(access);
        access.include(groups);
        long millis = TICK.toMillis();
        BackgroundTask tick = new BackgroundTask("looking after groups of Kafka's clients", groups::tick);
        groups.ticking = timer.scheduleWithFixedDelay(tick, millis, millis, TimeUnit.MILLISECONDS);
        return groups;
    }

    private static long nowMillis() {
        return LeaseClock.system().millis();
    }

    /** Completes when all members have joined. Cancelling the future signals that the client has disconnected. */
    CompletableFuture<JoinResult> join(String group, JoinRequest request) {
        return submit(group, (coordinator, reply) -> {
            Errors refusal = refusalOf(coordinator, group);
            return refusal == Errors.NONE
                    ? classicGroup -> classicGroup.join(request, freshId(request.clientId()), reply, nowMillis())
                    : classicGroup -> reply.accept(JoinResult.refused(refusal, request.memberId()));
        });
    }

    private Errors refusalOf(GroupCoordinator coordinator, String group) {
        if (group.isEmpty()) {
            return Errors.INVALID_GROUP_ID;
        }
        if (coordinator.image().featureLevel() < FeatureLevels.SECOND) { // other voters could not read such groups
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        Optional<GroupEntry> entry = coordinator.groups().group(group);
        if (entry.filter(known -> known.hasMembers() && known.classic().isEmpty())
                .isPresent()) {
            return Errors.INCONSISTENT_GROUP_PROTOCOL; // the group is server-assigned
        }
        synchronized (this) {
            return groupsByName.size() >= GroupLimits.GROUPS_MAX && !groupsByName.containsKey(group)
                    ? Errors.COORDINATOR_NOT_AVAILABLE
                    : Errors.NONE;
        }
    }

    private static String freshId(String clientId) {
        String readable = clientId.codePoints()
                .filter(point -> !Character.isISOControl(point) && Character.isBmpCodePoint(point))
                .limit(CLIENT_ID_CHARACTERS_MAX)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        return readable + "-" + UUID.randomUUID();
    }

    /** Completes when the leader's assignment is stored; see {@link ClassicGroup#sync}. */
    CompletableFuture<SyncResult> sync(
            String group,
            MemberIdentifier member,
            @Nullable String type,
            @Nullable String protocol,
            Map<String, OpaqueBytes> assignments) {
        return submit(
                group,
                (coordinator, reply) ->
                        classicGroup -> classicGroup.sync(member, type, protocol, assignments, reply, nowMillis()));
    }

    /** Handles a member's heartbeat. */
    CompletableFuture<Errors> heartbeat(String group, MemberIdentifier member) {
        return submit(group, (coordinator, reply) -> classicGroup -> {
            Errors reported = classicGroup.heartbeat(member, nowMillis());
            if (reported == Errors.NONE || reported == Errors.REBALANCE_IN_PROGRESS) {
                coordinator.recordClassicHeartbeat(new MemberKey(group, member.id()));
            }
            reply.accept(reported);
        });
    }

    /** Checks whether a member may commit offsets now. */
    public CompletableFuture<Errors> validateCommit(String group, MemberIdentifier member) {
        return submit(
                group,
                (coordinator, reply) -> classicGroup -> reply.accept(classicGroup.validateCommit(member, nowMillis())));
    }

    /** @param memberId empty to remove whichever member has the instance id */
    CompletableFuture<Errors> leave(String group, String memberId, Optional<String> instanceId) {
        return submit(
                group,
                (coordinator, reply) ->
                        classicGroup -> reply.accept(classicGroup.leave(memberId, instanceId, nowMillis())));
    }

    /** Returns the groups that have classic members, including members that are still joining. */
    @Override
    public Set<String> names(GroupCoordinator coordinator) {
        return inspect(coordinator, known -> known.entrySet().stream()
                .filter(classicGroup -> classicGroup.getValue().hasMembers())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
    }

    @Override
    public Optional<ClassicGroupReport> report(GroupCoordinator coordinator, String group) {
        return inspect(coordinator, known -> Optional.ofNullable(known.get(group))
                .filter(ClassicGroup::hasMembers)
                .map(ClassicGroup::report));
    }

    private <T> T inspect(GroupCoordinator coordinator, Function<Map<String, ClassicGroup>, T> query) {
        List<Runnable> responses = new ArrayList<>();
        T seen;
        synchronized (this) {
            reloadIfTermChanged(coordinator, responses);
            seen = query.apply(groupsByName);
        }
        responses.forEach(Runnable::run);
        return seen;
    }

    /** Prepares a request's effect on its group. */
    @FunctionalInterface
    private interface Action<T> {
        Consumer<ClassicGroup> to(GroupCoordinator coordinator, Consumer<T> reply);
    }

    private <T> CompletableFuture<T> submit(String group, Action<T> action) {
        return access.call(coordinator -> {
            CompletableFuture<T> response = new CompletableFuture<>();
            Consumer<T> reply = response::complete;
            step(coordinator, group, action.to(coordinator, reply));
            var unused = response.whenComplete((done, failure) -> {
                if (response.isCancelled()) {
                    step(coordinator, group, classicGroup -> classicGroup.onDisconnect(reply, nowMillis()));
                }
            });
            return response;
        });
    }

    private void step(GroupCoordinator coordinator, String group, Consumer<ClassicGroup> what) {
        List<Runnable> responses = new ArrayList<>();
        synchronized (this) {
            reloadIfTermChanged(coordinator, responses);
            ClassicGroup classicGroup = groupsByName.computeIfAbsent(group, name -> begin(coordinator, name));
            what.accept(classicGroup);
            finish(coordinator, group, classicGroup, responses);
        }
        responses.forEach(Runnable::run);
    }

    private static ClassicGroup begin(GroupCoordinator coordinator, String group) {
        Optional<GroupEntry> entry = coordinator.groups().group(group);
        Optional<ClassicProtocol> stored = entry.filter(GroupEntry::hasMembers).flatMap(GroupEntry::classic);
        return stored.isPresent()
                ? ClassicGroup.of(entry.get(), stored.get(), nowMillis())
                : new ClassicGroup(entry.map(known -> known.group().epoch()).orElse(0));
    }

    /** Reloads the groups in a new term, since another coordinator may have changed them. The caller holds the lock. */
    private void reloadIfTermChanged(GroupCoordinator coordinator, List<Runnable> responses) {
        if (coordinator.term() != term) {
            term = coordinator.term();
            lastTickMillis = nowMillis();
            abandon(responses);
            coordinator.groups().all().stream()
                    .filter(entry -> entry.hasMembers() && entry.classic().isPresent())
                    .forEach(entry -> groupsByName.put(entry.name(), begin(coordinator, entry.name())));
        }
    }

    /** The caller holds the lock. */
    private void abandon(List<Runnable> responses) {
        groupsByName.values().forEach(classicGroup -> {
            classicGroup.abandon();
            responses.addAll(classicGroup.takeResponses());
        });
        groupsByName.clear();
    }

    /** The caller holds the lock. */
    private void finish(
            GroupCoordinator coordinator, String group, ClassicGroup classicGroup, List<Runnable> responses) {
        classicGroup.takeEvents().forEach(event -> coordinator.log(group, event));
        responses.addAll(classicGroup.takeResponses());
        classicGroup
                .takeGenerationToStore()
                .ifPresent(generation -> responses.add(() -> write(coordinator, group, classicGroup, generation)));
        if (classicGroup.isDead()) {
            groupsByName.remove(group, classicGroup);
        }
    }

    private void write(GroupCoordinator coordinator, String group, ClassicGroup classicGroup, Generation generation) {
        var unused = access.call(leader -> leader.change(
                        group,
                        new GroupCommand.StoreGeneration(
                                GenerationEntry.of(group, generation, leader.image()), generation.reason(), 0)))
                .whenComplete((done, failure) -> written(coordinator, group, classicGroup, generation, failure));
    }

    private void written(
            GroupCoordinator coordinator,
            String group,
            ClassicGroup classicGroup,
            Generation generation,
            @Nullable Throwable failure) {
        List<Runnable> responses = new ArrayList<>();
        synchronized (this) {
            if (groupsByName.get(group) == classicGroup) {
                if (failure == null) {
                    classicGroup.onStored(generation.number(), nowMillis());
                } else {
                    Errors error = GroupErrors.of(failure);
                    // COORDINATOR_LOAD_IN_PROGRESS in a SyncGroup response is fatal for a consumer.
                    Errors reported =
                            error == Errors.COORDINATOR_LOAD_IN_PROGRESS ? Errors.REBALANCE_IN_PROGRESS : error;
                    classicGroup.onStoreFailed(generation.number(), reported, nowMillis());
                }
                finish(coordinator, group, classicGroup, responses);
            }
        }
        responses.forEach(Runnable::run);
    }

    private void tick() {
        List<Runnable> responses = new ArrayList<>();
        try {
            GroupCoordinator coordinator = access.coordinator();
            synchronized (this) {
                reloadIfTermChanged(coordinator, responses);
                long now = nowMillis();
                boolean stoodStill = now - lastTickMillis > PROCESS_PAUSE_MIN.toMillis();
                lastTickMillis = now;
                for (Map.Entry<String, ClassicGroup> each :
                        Map.copyOf(groupsByName).entrySet()) {
                    if (stoodStill) {
                        each.getValue().resetSessions(now);
                    }
                    each.getValue().tick(now);
                    finish(coordinator, each.getKey(), each.getValue(), responses);
                }
            }
        } catch (LogException elsewhere) { // another broker is the coordinator
            synchronized (this) {
                abandon(responses);
            }
        }
        responses.forEach(Runnable::run);
    }

    /** Stops the timer. Pending requests get no response. */
    @Override
    public void close() {
        ScheduledFuture<?> task = ticking;
        if (task != null) {
            task.cancel(false);
        }
    }
}

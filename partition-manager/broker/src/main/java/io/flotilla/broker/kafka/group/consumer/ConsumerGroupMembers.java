package io.flotilla.broker.kafka.group.consumer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.group.CoordinatorLookup;
import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.group.MemberKey;
import io.flotilla.broker.group.ServerAssignedGroups;
import io.flotilla.broker.group.subscription.Subscription;
import io.flotilla.broker.kafka.RequestAuthorizer;
import io.flotilla.broker.kafka.group.GroupErrors;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.SettingNames;
import io.flotilla.metadata.SettingScope;
import io.flotilla.metadata.group.ConsumerGroup;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.GroupMember;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The members that use Kafka's consumer protocol (KIP-848): the coordinator assigns their partitions, and they poll for
 * rebalances with heartbeats. The {@link GroupCoordinator} treats them like gRPC members, and one group can have both.
 *
 * <p>What each member was sent is kept in memory only, so a new coordinator requires a complete heartbeat.
 *
 * <p>Threading: every method may be called by any thread and returns at once.
 */
public final class ConsumerGroupMembers {
    /** The heartbeat interval of a member that waits for partitions, since the broker cannot push to it. */
    private static final Duration WAITING_HEARTBEAT_INTERVAL = Duration.ofMillis(500);

    /** The number of tracked members at which those that have left are first evicted. */
    private static final int REMEMBERED_MIN = 1_000;

    private final CoordinatorLookup access;
    private final TopicNamesVersion topicNamesVersion = new TopicNamesVersion();

    @GuardedBy("this")
    private final Map<MemberKey, MemberState> known = new HashMap<>();

    @GuardedBy("this")
    private long term;

    @GuardedBy("this")
    private int rememberedMax = REMEMBERED_MIN;

    public ConsumerGroupMembers(CoordinatorLookup access) {
        this.access = access;
    }

    /** Joins a new member, or rejoins one that has released all its partitions. */
    CompletableFuture<HeartbeatResult> join(
            String group, MemberInfo info, Heartbeat heartbeat, RequestAuthorizer authorizer) {
        return access.call(coordinator -> {
            Subscription wanted = heartbeat.subscription(Subscription.NONE);
            MemberKey key = new MemberKey(group, info.id());
            MetadataImage image = coordinator.image();
            MemberInfo configured = groupSetting(image, group, SettingNames.GROUP_SESSION_TIMEOUT)
                    .map(info::withSessionTimeoutMillis)
                    .orElse(info);
            return join(coordinator, group, configured, topicsOf(wanted, image, authorizer))
                    .thenCompose(joined -> coordinator.serverAssigned().acknowledge(key, Integer.MAX_VALUE))
                    .thenApply(done -> resultFor(coordinator, key, MemberState.joining(wanted), image, true));
        });
    }

    private CompletableFuture<?> join(
            GroupCoordinator coordinator, String group, MemberInfo info, SortedSet<String> topics) {
        if (!coordinator.image().supports(Feature.GROUP_MIGRATION)) {
            requireServerAssigned(
                    coordinator, group, "stop them first, or run `flotilla cluster upgrade` to let the group migrate");
            return coordinator.serverAssigned().join(group, info.withKafka(Optional.empty()), topics, false);
        }
        GroupCommand.KafkaJoin command = new GroupCommand.KafkaJoin(
                new GroupCommand.Join(group, info, topics, false, 0),
                coordinator.settings().kafka().consumerMembersMax(),
                List.of(),
                Optional.empty());
        return access.upgrader().join(coordinator, command);
    }

    /** Handles a heartbeat, and acknowledges the revocations that it shows to be complete. */
    CompletableFuture<HeartbeatResult> heartbeat(
            MemberKey key, Optional<String> instanceId, Heartbeat heartbeat, RequestAuthorizer authorizer) {
        return access.call(coordinator -> {
            GroupMember before = sender(coordinator, key, instanceId);
            coordinator.serverAssigned().heartbeat(key);
            MemberState member = known(coordinator, key, heartbeat, before);
            if (before.away() || !member.acceptsEpoch(heartbeat, before)) {
                throw new Refused(
                        ErrorCode.FENCED_MEMBER_EPOCH,
                        "member '" + key + "' names epoch " + heartbeat.epoch() + " and is at " + before.epoch()
                                + ": stop reading, and join again");
            }
            MemberState after = member.after(heartbeat);
            MetadataImage image = coordinator.image();
            return follow(coordinator, key, member, after, image, authorizer)
                    .thenCompose(done -> coordinator
                            .serverAssigned()
                            .acknowledge(key, after.releasedVersion(member(coordinator, key))))
                    .thenApply(done -> resultFor(coordinator, key, after, image, heartbeat.complete()));
        });
    }

    /** @param keepPlace whether a static member keeps its assignment */
    CompletableFuture<Void> leave(MemberKey key, Optional<String> instanceId, boolean keepPlace) {
        return access.call(coordinator -> {
            sender(coordinator, key, instanceId);
            synchronized (this) {
                known.remove(key);
            }
            return coordinator.serverAssigned().leave(key, keepPlace);
        });
    }

    /** Returns a member's subscription as it has sent it, if this coordinator knows it. */
    public synchronized Optional<Subscription> subscription(MemberKey key) {
        return Optional.ofNullable(known.get(key)).map(MemberState::subscription);
    }

    /** Returns the member that has sent a request. */
    private static GroupMember sender(GroupCoordinator coordinator, MemberKey key, Optional<String> instanceId) {
        requireServerAssigned(coordinator, key.group(), "join it again");
        ConsumerGroup group = coordinator
                .groups()
                .group(key.group())
                .map(GroupEntry::group)
                .orElseThrow(() -> ServerAssignedGroups.unknownMember(key));
        Errors refusal = GroupErrors.ofMember(group, key.memberId(), instanceId);
        if (refusal == Errors.FENCED_INSTANCE_ID) {
            throw new Refused(
                    ErrorCode.INSTANCE_IN_USE,
                    "another process has replaced member '" + key + "'; give each its own group.instance.id",
                    Map.of(HeartbeatError.REPLACED, key.memberId()));
        }
        return group.member(key.memberId())
                .filter(member -> refusal == Errors.NONE && !member.info().isClassic())
                .orElseThrow(() -> ServerAssignedGroups.unknownMember(key));
    }

    private static void requireServerAssigned(GroupCoordinator coordinator, String group, String remedy) {
        if (coordinator.groups().group(group).filter(GroupEntry::isClassic).isPresent()) {
            throw new Refused(
                    ErrorCode.GROUP_NOT_EMPTY,
                    "group '" + group + "' has members with group.protocol=classic; " + remedy);
        }
    }

    private static GroupMember member(GroupCoordinator coordinator, MemberKey key) {
        return coordinator.member(key).orElseThrow(() -> ServerAssignedGroups.unknownMember(key));
    }

    /** Returns the member's tracked state. A member that is new to this coordinator must send a complete heartbeat. */
    private synchronized MemberState known(
            GroupCoordinator coordinator, MemberKey key, Heartbeat heartbeat, GroupMember now) {
        forgetOtherTerms(coordinator);
        @Nullable MemberState member = known.get(key);
        if (member != null) {
            return member;
        }
        if (!heartbeat.complete()) {
            throw new Refused(
                    ErrorCode.LEADER_NOT_READY,
                    "this broker has just become coordinator of group '" + key.group() + "'; send a full heartbeat");
        }
        boolean wants = heartbeat.names().isPresent() || heartbeat.pattern().isPresent();
        return MemberState.returning(wants ? Subscription.NONE : Subscription.to(now.topics()), heartbeat.epoch());
    }

    @GuardedBy("this")
    private void forgetOtherTerms(GroupCoordinator coordinator) {
        if (coordinator.term() != term) {
            term = coordinator.term();
            known.clear();
        }
    }

    /** Updates the member's topics if its subscription, or what its pattern matches, has changed. */
    private CompletableFuture<Void> follow(
            GroupCoordinator coordinator,
            MemberKey key,
            MemberState before,
            MemberState after,
            MetadataImage image,
            RequestAuthorizer authorizer) {
        boolean asBefore = after.subscription().equals(before.subscription())
                && (after.subscription().pattern().isEmpty() || after.matched() == topicNamesVersion.versionIn(image));
        if (!asBefore) {
            SortedSet<String> topics = topicsOf(after.subscription(), image, authorizer);
            if (!topics.equals(member(coordinator, key).topics())) {
                return coordinator.serverAssigned().subscribe(key, topics);
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    /** A pattern matches only topics that the member may describe. */
    private static SortedSet<String> topicsOf(Subscription wanted, MetadataImage image, RequestAuthorizer authorizer) {
        SortedSet<String> topics = new TreeSet<>(wanted.topics(image));
        topics.removeIf(topic -> !wanted.names().contains(topic) && !authorizer.mayDescribeTopic(topic));
        return topics;
    }

    private HeartbeatResult resultFor(
            GroupCoordinator coordinator, MemberKey key, MemberState member, MetadataImage image, boolean everything) {
        coordinator.requireCoordinator();
        GroupMember now = member(coordinator, key);
        boolean changed = everything || !now.owned().keySet().equals(member.assigned());
        remember(coordinator, key, member.after(now, topicNamesVersion.versionIn(image)));
        coordinator.sessions().recordSentEpoch(key, now.epoch());
        Duration interval = groupSetting(image, key.group(), SettingNames.GROUP_HEARTBEAT_INTERVAL)
                .filter(millis -> millis < now.info().sessionTimeoutMillis())
                .map(millis -> Duration.ofMillis(millis))
                .orElseGet(() -> coordinator
                        .settings()
                        .heartbeatInterval(Duration.ofMillis(now.info().sessionTimeoutMillis())));
        Set<PartitionId> target = coordinator
                .groups()
                .group(key.group())
                .map(entry -> entry.group().targetOf(key.memberId()))
                .orElse(Set.of());
        boolean waits = !now.owned().keySet().containsAll(target);
        return new HeartbeatResult(
                now,
                changed,
                waits && interval.compareTo(WAITING_HEARTBEAT_INTERVAL) > 0 ? WAITING_HEARTBEAT_INTERVAL : interval);
    }

    /** Returns a number that an operator has set for one group, which overrides the broker's setting. */
    private static Optional<Integer> groupSetting(MetadataImage image, String group, String name) {
        return Optional.ofNullable(
                        image.settings().of(SettingScope.group(group)).get(name))
                .map(Integer::valueOf);
    }

    private synchronized void remember(GroupCoordinator coordinator, MemberKey key, MemberState member) {
        forgetOtherTerms(coordinator);
        known.put(key, member);
        if (known.size() > rememberedMax) {
            known.keySet().removeIf(one -> coordinator.member(one).isEmpty());
            rememberedMax = Math.max(REMEMBERED_MIN, 2 * known.size());
        }
    }
}

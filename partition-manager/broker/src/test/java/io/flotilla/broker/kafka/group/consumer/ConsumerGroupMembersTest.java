package io.flotilla.broker.kafka.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.config.coordinator.GroupSettings;
import io.flotilla.broker.group.CoordinatorLookup;
import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.group.GroupStore;
import io.flotilla.broker.group.MemberKey;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.core.Applied;
import io.flotilla.metadata.core.Transition;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.group.MemberInfo;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.raftlog.raft.Leadership;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConsumerGroupMembersTest {
    private static final int REMEMBERED = 1_000;
    private static final int HOUR_MILLIS = 3_600_000;

    /** Applies each command at once. */
    private static final class LocalStore implements GroupStore {
        private final MetadataImage image = MetadataImage.empty("c").withFeatureLevel(2);
        private Groups groups = Groups.NONE;

        @Override
        public MetadataImage image() {
            return image;
        }

        @Override
        public Transactions transactions() {
            return Transactions.NONE;
        }

        @Override
        public synchronized Groups groups() {
            return groups;
        }

        @Override
        public Leadership leadership() {
            return new Leadership(Leadership.Role.LEADER, 1, Optional.empty(), true);
        }

        @Override
        public synchronized CompletableFuture<Outcome> propose(MetadataCommand command) {
            Applied applied = Transition.apply(image, groups, command);
            groups = applied.changedGroups().orElse(groups);
            return CompletableFuture.completedFuture(applied.outcome());
        }

        @Override
        public CompletableFuture<Void> readBarrier() {
            return CompletableFuture.completedFuture(null);
        }
    }

    @Test
    void shouldForgetRemovedMembersAndKeepTheCurrentOne() {
        Duration hour = Duration.ofMillis(HOUR_MILLIS);
        GroupSettings settings = new GroupSettings(hour, hour, hour, hour, hour, hour, 1);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (GroupCoordinator coordinator = GroupCoordinator.start(new LocalStore(), settings, () -> 0, timer)) {
            ConsumerGroupMembers members = new ConsumerGroupMembers(new CoordinatorLookup(coordinator));
            join(members, "current");

            for (int number = 0; number < 10 * REMEMBERED; number++) {
                join(members, "removed-" + number);
                coordinator
                        .serverAssigned()
                        .leave(key("removed-" + number), false)
                        .join();
            }

            assertThat(members.subscription(key("current"))).isPresent();
            assertThat(IntStream.range(0, 10 * REMEMBERED)
                            .filter(number -> members.subscription(key("removed-" + number))
                                    .isPresent())
                            .count())
                    .isLessThan(REMEMBERED);
        } finally {
            timer.shutdownNow();
        }
    }

    @SuppressWarnings("NullAway") // permissions are checked only for topics that match, and there are none
    private static void join(ConsumerGroupMembers members, String id) {
        MemberInfo info = new MemberInfo(id, Optional.empty(), "c", "h", Optional.empty(), HOUR_MILLIS, HOUR_MILLIS);
        Heartbeat first = new Heartbeat(0, Optional.empty(), Optional.of("t"), Optional.of(Set.of()), true);
        members.join("g", info, first, null).join();
    }

    private static MemberKey key(String id) {
        return new MemberKey("g", id);
    }
}

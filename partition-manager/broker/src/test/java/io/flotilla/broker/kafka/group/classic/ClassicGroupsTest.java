package io.flotilla.broker.kafka.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.config.coordinator.GroupSettings;
import io.flotilla.broker.group.CoordinatorLookup;
import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.group.GroupStore;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.group.GroupLimits;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.group.OpaqueBytes;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClassicGroupsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private static final class EmptyStore implements GroupStore {
        private final MetadataImage image = MetadataImage.empty("c").withFeatureLevel(2);

        @Override
        public MetadataImage image() {
            return image;
        }

        @Override
        public Transactions transactions() {
            return Transactions.NONE;
        }

        @Override
        public Groups groups() {
            return Groups.NONE;
        }

        @Override
        public Leadership leadership() {
            return new Leadership(Leadership.Role.LEADER, 1, Optional.empty(), true);
        }

        @Override
        public CompletableFuture<Outcome> propose(MetadataCommand command) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Void> readBarrier() {
            return CompletableFuture.completedFuture(null);
        }
    }

    @Test
    void shouldRejectNewGroupsBeyondTheLimit() {
        int timeoutMillis = Math.toIntExact(HOUR.toMillis());
        Map<String, OpaqueBytes> protocols = Map.of("range", OpaqueBytes.NONE);
        JoinRequest first = new JoinRequest(
                "", Optional.empty(), "", "", timeoutMillis, timeoutMillis, "consumer", protocols, true, true);
        GroupSettings settings = new GroupSettings(HOUR, HOUR, HOUR, HOUR, HOUR, HOUR, 1);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (GroupCoordinator coordinator = GroupCoordinator.start(new EmptyStore(), settings, () -> 0, timer);
                ClassicGroups groups = ClassicGroups.start(new CoordinatorLookup(coordinator), timer)) {

            Map<Errors, Long> responses = IntStream.range(0, 10 * GroupLimits.GROUPS_MAX)
                    .mapToObj(i -> groups.join("group-" + i, first).join())
                    .collect(Collectors.groupingBy(JoinResult::error, Collectors.counting()));

            assertThat(responses)
                    .containsOnly(
                            Map.entry(Errors.MEMBER_ID_REQUIRED, (long) GroupLimits.GROUPS_MAX),
                            Map.entry(Errors.GROUP_MAX_SIZE_REACHED, 9L * GroupLimits.GROUPS_MAX));
        } finally {
            timer.shutdownNow();
        }
    }
}

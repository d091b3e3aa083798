package io.flotilla.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.flotilla.broker.config.coordinator.TransactionSettings;
import io.flotilla.broker.group.GroupStore;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.core.Applied;
import io.flotilla.metadata.core.Transition;
import io.flotilla.metadata.group.Groups;
import io.flotilla.metadata.transaction.ProducerEpoch;
import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.metadata.transaction.TransactionLimits;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.metadata.transaction.TransactionState;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.raft.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The coordinator on the real rules, with a manual clock. */
class TransactionCoordinatorTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final MemoryStore store = new MemoryStore();
    private long nowMillis = 1;
    private long nextProducerId;
    private final TransactionCoordinator coordinator = new TransactionCoordinator(
            store,
            new TransactionSettings(Duration.ofHours(1), Duration.ofSeconds(10), Duration.ofDays(7), 2),
            () -> nowMillis,
            () -> CompletableFuture.completedFuture(nextProducerId++),
            (broker, markers) -> CompletableFuture.completedFuture(List.of()),
            Runnable::run);

    @CanIgnoreReturnValue
    private ProducerEpoch init(String id) {
        nowMillis++;
        return coordinator
                .initProducer(id, ProducerEpoch.NONE, TIMEOUT.toMillis())
                .join()
                .orThrow()
                .producer();
    }

    @CanIgnoreReturnValue
    private ProducerEpoch begin(String id) {
        var command = new TransactionCommand.AddPartitions(id, init(id), List.of(), List.of("billing"), false);
        return coordinator.addPartitions(command).join().orThrow().producer();
    }

    private TransactionResult commit(String id, ProducerEpoch producer) {
        return coordinator.endTransaction(id, producer, true, false).join();
    }

    private void advance(Duration time) {
        nowMillis += time.toMillis();
        coordinator.tick();
    }

    private TransactionState stateOf(String id) {
        return store.transactions().get(id).orElseThrow().state();
    }

    @Test
    void shouldConfirmACommitAgainUntilItsIdExpires() {
        ProducerEpoch producer = begin("flink-0-1");
        assertThat(commit("flink-0-1", producer).refusal()).isEmpty();

        advance(Duration.ofDays(7));
        assertThat(commit("flink-0-1", producer).refusal()).isEmpty();

        advance(Duration.ofMinutes(1));
        assertThat(store.transactions().all()).isEmpty();
    }

    @Test
    void shouldAbortOnlyAfterTheTimeoutAndTheDelay() {
        begin("pay");

        advance(TIMEOUT.plusSeconds(10));
        assertThat(stateOf("pay")).isEqualTo(TransactionState.ONGOING);

        advance(Duration.ofMillis(1));
        assertThat(stateOf("pay").isAbort()).isTrue();
    }

    @Test
    void shouldEvictUnusedIdsBeforeOlderOnesThatWereUsed() {
        ProducerEpoch saved = begin("savepoint");
        assertThat(commit("savepoint", saved).refusal()).isEmpty();
        begin("open");

        IntStream.rangeClosed(0, TransactionLimits.IDS_MAX).forEach(checkpoint -> init("idle-" + checkpoint));

        assertThat(store.transactions().size())
                .isBetween(TransactionLimits.IDS_MAX * 98 / 100, TransactionLimits.IDS_MAX);
        assertThat(store.transactions().get("idle-0")).isEmpty();
        assertThat(commit("savepoint", saved).refusal()).isEmpty();
        assertThat(stateOf("open")).isEqualTo(TransactionState.ONGOING);
    }

    @Test
    void shouldEvictTheOldestUsedIdsRatherThanANewUnusedOneTenTimesPastTheSizeLimit() {
        String padding = "x".repeat(32_000);
        long fitting = TransactionLimits.NEW_ID_BYTES_MAX / padding.length();
        for (int number = 0; number < 10 * fitting; number++) {
            assertThat(commit(number + padding, begin(number + padding)).refusal())
                    .isEmpty();
            if (number == 10 * fitting - 30) {
                init("new");
            }
        }

        assertThat((long) store.transactions().size()).isBetween(fitting * 95 / 100, fitting + 1);
        assertThat(store.transactions().get("new")).isPresent();
        assertThat(store.transactions().get(8 * fitting + padding).isPresent()).isFalse();
    }

    @Test
    void shouldTellANewProducerToRetryWhileAllIdsAreActive() {
        String padding = "x".repeat(32_000);
        int number = 0;
        while (coordinator
                        .initProducer(number + padding, ProducerEpoch.NONE, 1)
                        .join()
                        .refusal()
                        .isEmpty()
                && number < 10_000) {
            begin(number++ + padding);
        }

        assertThat(coordinator.initProducer("new", ProducerEpoch.NONE, 1).join().refusal())
                .map(TransactionResult.Refusal::code)
                .contains(ErrorCode.OVERLOADED);
        assertThat(store.transactions().activeCount()).isEqualTo(number);
    }

    private static final class MemoryStore implements GroupStore {
        private final MetadataImage image = MetadataImage.empty("c").withFeatureLevel(Feature.TRANSACTIONS.level());
        private Transactions transactions = Transactions.NONE;

        @Override
        public MetadataImage image() {
            return image;
        }

        @Override
        public Groups groups() {
            return Groups.NONE;
        }

        @Override
        public Transactions transactions() {
            return transactions;
        }

        @Override
        public Leadership leadership() {
            return new Leadership(Leadership.Role.LEADER, 1, Optional.empty(), true);
        }

        @Override
        public CompletableFuture<Outcome> propose(MetadataCommand command) {
            Applied applied = Transition.apply(image, Groups.NONE, transactions, command);
            transactions = applied.changedTransactions().orElseThrow();
            return CompletableFuture.completedFuture(applied.outcome());
        }

        @Override
        public CompletableFuture<Void> readBarrier() {
            return CompletableFuture.completedFuture(null);
        }
    }
}

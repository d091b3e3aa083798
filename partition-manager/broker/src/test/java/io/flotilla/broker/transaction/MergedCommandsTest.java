package io.flotilla.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.group.CommittedOffset;
import io.flotilla.metadata.group.GroupCommand;
import io.flotilla.metadata.transaction.ProducerEpoch;
import io.flotilla.metadata.transaction.Transaction;
import io.flotilla.metadata.transaction.TransactionCommand;
import io.flotilla.metadata.transaction.TransactionResult;
import io.flotilla.metadata.transaction.TransactionRules;
import io.flotilla.metadata.transaction.Transactions;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MergedCommandsTest {
    private static final UUID TOPIC = new UUID(1, 2);
    private static final TransactionRules.Offsets NO_GROUPS = new TransactionRules.Offsets() {
        @Override
        public Optional<TransactionResult.Refusal> validate(GroupCommand.Commit commit) {
            return Optional.empty();
        }

        @Override
        public void commit(String group, Map<PartitionId, CommittedOffset> offsets) {}
    };

    private static TransactionCommand add(String id, ProducerEpoch producer, int partition, boolean verifyOnly) {
        return new TransactionCommand.AddPartitions(
                id,
                producer,
                List.of(new PartitionId(TOPIC, partition)),
                partition == 0 ? List.of("group") : List.of(),
                verifyOnly);
    }

    private static List<TransactionResult> apply(TransactionRules rules, List<TransactionCommand> commands) {
        return commands.stream().map(command -> command.match(rules)).toList();
    }

    @Test
    void shouldAddTheInterleavedPartitionsOfTwoProducersWithTwoCommands() {
        List<TransactionCommand> commands = IntStream.range(0, 10_000)
                .mapToObj(i -> add("id-" + i % 2, new ProducerEpoch(i % 2, (short) 0), i, false))
                .toList();

        assertThat(MergedCommands.of(commands).commands()).hasSize(2);
    }

    @Test
    void shouldHaveTheResultsAndTheEffectOfTheOriginals() {
        Random random = new Random(1);
        TransactionRules plain = new TransactionRules(Transactions.NONE, NO_GROUPS, 0);
        TransactionRules merging = new TransactionRules(Transactions.NONE, NO_GROUPS, 0);
        int saved = 0;
        for (int entry = 0; entry < 2_000; entry++) {
            List<TransactionCommand> commands = Stream.generate(() -> anyCommand(random, plain.transactions()))
                    .limit(12)
                    .toList();
            MergedCommands merged = MergedCommands.of(commands);

            assertThat(merged.resultsOfOriginals(apply(merging, merged.commands())))
                    .isEqualTo(apply(plain, commands));
            assertThat(merging.transactions()).isEqualTo(plain.transactions());
            saved += commands.size() - merged.commands().size();
        }
        assertThat(saved).isGreaterThan(2_000);
    }

    private static TransactionCommand anyCommand(Random random, Transactions state) {
        int producerId = random.nextInt(3);
        String id = "id-" + producerId;
        Optional<Transaction> known = state.get(id);
        if (known.isEmpty()) {
            return new TransactionCommand.InitProducer(id, ProducerEpoch.NONE, 1_000, producerId);
        }
        ProducerEpoch producer = random.nextInt(5) == 0
                ? new ProducerEpoch(producerId, (short) 0)
                : known.get().producer();
        return switch (random.nextInt(10)) {
            case 0 ->
                new TransactionCommand.EndTransaction(
                        id, producer, random.nextBoolean(), random.nextBoolean(), TransactionCommand.NO_SPARE);
            case 1, 2 ->
                new TransactionCommand.CompleteTransaction(id, known.get().number());
            default -> add(id, producer, random.nextInt(8), random.nextInt(5) == 0);
        };
    }
}

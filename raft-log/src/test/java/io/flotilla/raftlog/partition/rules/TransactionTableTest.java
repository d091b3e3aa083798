package io.flotilla.raftlog.partition.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.record.TransactionMarker;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TransactionTableTest {
    private final PartitionRules rules =
            PartitionRules.from(PartitionRules.State.EMPTY, new ProducerLimits(2, 1_000_000, 0));

    private AppendOutcome write(long producerId, int epoch, int sequence, long number) {
        return rules.apply(new BatchInfo(producerId, (short) epoch, sequence, 1, 0, false, number), 1, 0);
    }

    private AppendOutcome end(long producerId, int epoch, long number, long atMillis) {
        return rules.applyMarker(new TransactionMarker(producerId, (short) epoch, true, 1), number, 1, atMillis);
    }

    @Test
    void shouldFenceTheEpochsBelowAMarker() {
        assertThat(end(1, 5, 1, 0)).isEqualTo(new AppendOutcome.Accepted(0, 0));

        assertThat(write(1, 4, 0, 2)).isEqualTo(new AppendOutcome.Refusal(ErrorCode.PRODUCER_FENCED, 5, 4));
        assertThat(write(1, 5, 0, 2)).isEqualTo(new AppendOutcome.Accepted(1, 1));
    }

    @Test
    void shouldNotLetALaterTransactionEndOneWhoseMarkerIsLost() {
        assertThat(write(1, 0, 0, 1)).isInstanceOf(AppendOutcome.Accepted.class);

        assertThat(List.of(write(1, 0, 1, 2), end(1, 0, 2, 0)))
                .containsOnly(new AppendOutcome.Refusal(ErrorCode.INVALID_TRANSACTION_STATE, 0, 0));
        assertThat(rules.transactions().oldestOpen())
                .map(OpenTransaction::number)
                .contains(1L);
    }

    @Test
    void shouldNeverForgetAProducerWithAnOpenTransaction() {
        assertThat(write(1, 0, 0, 1)).isInstanceOf(AppendOutcome.Accepted.class);

        for (long other = 2; other < 100; other++) {
            assertThat(write(other, 0, 0, BatchInfo.NO_TRANSACTION)).isInstanceOf(AppendOutcome.Accepted.class);
        }

        assertThat(rules.state().producers())
                .extracting(ProducerStateEntry::producerId)
                .containsExactly(1L, 99L);
        assertThat(write(1, 0, 0, 1)).isInstanceOf(AppendOutcome.Duplicate.class);
    }

    @Test
    void shouldBoundTheOpenTransactions() {
        PartitionRules large = PartitionRules.from(PartitionRules.State.EMPTY);
        large.enableTimeTracking(0);

        long accepted = LongStream.range(0, 10L * TransactionTable.OPEN_MAX)
                .mapToObj(id -> large.apply(new BatchInfo(id, (short) 0, 0, 1, 0, false, 1), 1, 0))
                .filter(AppendOutcome.Accepted.class::isInstance)
                .count();

        assertThat(accepted).isEqualTo(TransactionTable.OPEN_MAX);
    }

    @Test
    void shouldForgetMarkersByCountAndByAge() {
        for (long id = 0; id < 10L * TransactionTable.ENDED_MAX; id++) {
            assertThat(end(id, 0, 1, 0)).isInstanceOf(AppendOutcome.Accepted.class);
        }
        assertThat(rules.state().transactions().ended()).hasSize(TransactionTable.ENDED_MAX);

        assertThat(end(0, 0, 2, TransactionTable.ENDED_KEPT_MILLIS + 1)).isInstanceOf(AppendOutcome.Accepted.class);

        assertThat(rules.state().transactions().ended())
                .extracting(EndedTransaction::producerId)
                .containsExactly(0L);
    }
}

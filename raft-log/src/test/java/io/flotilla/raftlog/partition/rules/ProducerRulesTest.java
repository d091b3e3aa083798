package io.flotilla.raftlog.partition.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.error.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProducerRulesTest {
    private static final long PRODUCER = 5;
    private static final int LEADER_EPOCH = 3;
    private static final long MILLIS = 1_000;

    private PartitionRules rules = PartitionRules.from(PartitionRules.State.EMPTY);

    private AppendOutcome append(int producerEpoch, int baseSequence, int count) {
        return append(PRODUCER, producerEpoch, baseSequence, count);
    }

    private AppendOutcome append(long producer, int producerEpoch, int baseSequence, int count) {
        return rules.apply(new BatchInfo(producer, (short) producerEpoch, baseSequence, count), LEADER_EPOCH, MILLIS);
    }

    private static AppendOutcome refused(ErrorCode code, int expected, int actual) {
        return new AppendOutcome.Refusal(code, expected, actual);
    }

    @Test
    void shouldAssignDenseOffsets() {
        assertThat(append(-1, -1, -1, 3)).isEqualTo(new AppendOutcome.Accepted(0, 2));
        assertThat(append(-1, -1, -1, 1)).isEqualTo(new AppendOutcome.Accepted(3, 3));
        assertThat(append(0, 0, 2)).isEqualTo(new AppendOutcome.Accepted(4, 5));
        assertThat(rules.logEndOffset()).isEqualTo(6);
    }

    @Test
    void shouldRecogniseEachOfTheLastFiveBatches() {
        for (int sequence = 0; sequence < 6; sequence++) {
            assertThat(append(0, sequence, 1)).isEqualTo(new AppendOutcome.Accepted(sequence, sequence));
        }

        for (int sequence = 1; sequence < 6; sequence++) {
            assertThat(append(0, sequence, 1))
                    .isEqualTo(new AppendOutcome.Duplicate(
                            new BatchMetadata(sequence, 1, sequence, LEADER_EPOCH, MILLIS)));
        }
        assertThat(append(0, 0, 1)).isEqualTo(refused(ErrorCode.OUT_OF_ORDER_SEQUENCE, 6, 0));
        assertThat(rules.logEndOffset()).isEqualTo(6);
    }

    @Test
    void shouldRefuseAGap() {
        assertThat(append(0, 0, 2)).isInstanceOf(AppendOutcome.Accepted.class);

        assertThat(append(0, 3, 1)).isEqualTo(refused(ErrorCode.OUT_OF_ORDER_SEQUENCE, 2, 3));
        assertThat(append(0, 1, 1)).isEqualTo(refused(ErrorCode.OUT_OF_ORDER_SEQUENCE, 2, 1));
        assertThat(append(0, 2, 1)).isEqualTo(new AppendOutcome.Accepted(2, 2));
    }

    @Test
    void shouldStartANewEpochAtSequenceZero() {
        assertThat(append(0, 0, 2)).isInstanceOf(AppendOutcome.Accepted.class);

        assertThat(append(1, 2, 1)).isEqualTo(refused(ErrorCode.OUT_OF_ORDER_SEQUENCE, 0, 2));
        assertThat(append(1, 0, 2)).isEqualTo(new AppendOutcome.Accepted(2, 3));
        assertThat(append(0, 2, 1)).isEqualTo(refused(ErrorCode.PRODUCER_FENCED, 1, 0));
    }

    @Test
    void shouldLetAnUnknownProducerBeginAtAnySequenceIfItsBatchIsMarked() {
        assertThat(appendMarked(0, 40)).isEqualTo(new AppendOutcome.Accepted(0, 1));

        assertThat(append(0, 42, 1)).isEqualTo(new AppendOutcome.Accepted(2, 2));
        assertThat(appendMarked(0, 40))
                .isEqualTo(new AppendOutcome.Duplicate(new BatchMetadata(40, 2, 0, LEADER_EPOCH, MILLIS, 77)));
        assertThat(appendMarked(0, 38)).as("never stored").isEqualTo(refused(ErrorCode.OUT_OF_ORDER_SEQUENCE, 43, 38));
        assertThat(appendMarked(0, 44)).isEqualTo(refused(ErrorCode.OUT_OF_ORDER_SEQUENCE, 43, 44));
        assertThat(appendMarked(1, 43)).isEqualTo(refused(ErrorCode.OUT_OF_ORDER_SEQUENCE, 0, 43));
    }

    @Test
    void shouldLetAnEvictedProducerContinueIfItsBatchIsMarked() {
        rules = PartitionRules.from(PartitionRules.State.EMPTY, new ProducerLimits(1, 1, 0));
        assertThat(append(0, 0, 2)).isEqualTo(new AppendOutcome.Accepted(0, 1));
        assertThat(append(PRODUCER + 1, 0, 0, 1)).isEqualTo(new AppendOutcome.Accepted(2, 2));

        assertThat(appendMarked(0, 2)).isEqualTo(new AppendOutcome.Accepted(3, 4));
    }

    private AppendOutcome appendMarked(int epoch, int sequence) {
        return rules.apply(new BatchInfo(PRODUCER, (short) epoch, sequence, 2, 77, true), LEADER_EPOCH, MILLIS);
    }

    @Test
    void shouldRefuseAnUnknownProducerInMidSequence() {
        assertThat(append(0, 4, 1)).isEqualTo(refused(ErrorCode.UNKNOWN_PRODUCER, 0, 4));
        assertThat(rules.logEndOffset()).isZero();
    }

    @Test
    void shouldWrapSequencesAtTheirLargestValue() {
        BatchMetadata last = new BatchMetadata(Integer.MAX_VALUE - 4, 3, 97, 1, MILLIS);
        ProducerStateEntry producer = new ProducerStateEntry(PRODUCER, (short) 0, List.of(last));
        rules = PartitionRules.from(new PartitionRules.State(0, 100, LeaderEpochs.NONE, List.of(producer)));

        assertThat(append(0, Integer.MAX_VALUE - 1, 4)).isEqualTo(new AppendOutcome.Accepted(100, 103));
        assertThat(append(0, 2, 1)).isEqualTo(new AppendOutcome.Accepted(104, 104));
        assertThat(append(0, Integer.MAX_VALUE - 1, 4)).isInstanceOf(AppendOutcome.Duplicate.class);
    }

    @Test
    void shouldForgetTheProducerWhoseLastAppendIsOldest() {
        rules = PartitionRules.from(PartitionRules.State.EMPTY, new ProducerLimits(2, 2, 0));

        assertThat(append(1, 0, 0, 1)).isInstanceOf(AppendOutcome.Accepted.class);
        assertThat(append(2, 0, 0, 1)).isInstanceOf(AppendOutcome.Accepted.class);
        assertThat(append(1, 0, 1, 1)).isInstanceOf(AppendOutcome.Accepted.class);
        assertThat(append(3, 0, 0, 1)).isInstanceOf(AppendOutcome.Accepted.class);

        assertThat(append(2, 0, 1, 1))
                .isEqualTo(refused(ErrorCode.UNKNOWN_PRODUCER, AppendOutcome.Refusal.FORGOTTEN, 1));
        assertThat(append(1, 0, 2, 1)).isInstanceOf(AppendOutcome.Accepted.class);
        assertThat(append(3, 0, 1, 1)).isInstanceOf(AppendOutcome.Accepted.class);
    }

    @Test
    void shouldKnowWhereEachLeaderEpochBegan() {
        for (int epoch : new int[] {1, 1, 4, 4, 9}) {
            assertThat(rules.apply(new BatchInfo(-1, (short) -1, -1, 2), epoch, MILLIS))
                    .isInstanceOf(AppendOutcome.Accepted.class);
        }

        assertThat(rules.state().epochs().starts())
                .containsExactly(new EpochEntry(1, 0), new EpochEntry(4, 4), new EpochEntry(9, 8));
    }
}

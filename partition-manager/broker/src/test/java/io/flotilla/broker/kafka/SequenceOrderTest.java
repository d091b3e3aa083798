package io.flotilla.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.record.BatchBuilder;
import io.flotilla.protocol.record.Compression;
import io.flotilla.raftlog.partition.rules.AppendOutcome;
import io.flotilla.raftlog.partition.rules.BatchInfo;
import io.flotilla.raftlog.partition.rules.PartitionRules;
import io.flotilla.raftlog.partition.rules.ProducerStateEntry;
import io.flotilla.thirdparty.kafka.common.Uuid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SequenceOrderTest {
    private static final long PRODUCER = 7;
    private static final int BATCHES = 12;

    private final SequenceOrder order = new SequenceOrder();

    @Test
    void shouldLetOnlyTheBatchThatAProducerWentBackToBeginAfterAFailure() {
        assertThat(admit(order, 0, 5).isOldest(false)).isTrue();
        assertThat(admit(order, 0, 6).isOldest(false)).isFalse();
        assertThat(admit(order, 1, 9).isOldest(false)).as("another partition").isTrue();
        assertThat(admit(order, 0, 5).isOldest(true)).isTrue();
        assertThat(admit(order, 0, 6).isOldest(false)).isFalse();
        assertThat(admit(order, 0, 6).isOldest(false))
                .as("the producer has given up on 5")
                .isTrue();
    }

    @Test
    void shouldForgetAProducerWhoseLatestBatchIsStored() {
        SequenceOrder.Ticket first = admit(order, 0, 5);
        SequenceOrder.Ticket second = admit(order, 0, 6);

        first.stored();
        assertThat(order.trackedCount()).isOne();
        second.stored();
        assertThat(order.trackedCount()).isZero();
    }

    @Test
    void shouldAcceptTheRetriesOfTenTimesThePartitionsThatItTracks() {
        int partitions = 10 * SequenceOrder.TRACKED_MAX;
        IntStream.range(0, partitions).forEach(partition -> admit(order, partition, 5));

        assertThat(order.trackedCount()).isEqualTo(SequenceOrder.TRACKED_MAX);
        assertThat(IntStream.range(0, partitions))
                .allMatch(partition -> admit(order, partition, 5).isOldest(true));
    }

    @Test
    void shouldStoreEachBatchOfAnUnknownProducerOnceAndInOrderWhateverFails() {
        for (int seed = 0; seed < 3_000; seed++) {
            assertThat(new Simulation(seed, true).run())
                    .as("seed %d", seed)
                    .isEqualTo(IntStream.range(0, BATCHES).boxed().toList());
        }
    }

    @Test
    void shouldNeedTheRetryAfterALeaderChangeToKeepTheOrder() {
        assertThat(IntStream.range(0, 200).mapToObj(seed -> new Simulation(seed, false).run()))
                .anyMatch(log -> log.get(0) != 0);
    }

    private static SequenceOrder.Ticket admit(SequenceOrder order, int partition, int sequence) {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, 100);
        assertThat(builder.tryAppend(1, null, null, List.of())).isTrue();
        return order.admit("orders", Uuid.ZERO_UUID, partition, builder.build(PRODUCER, (short) 0, sequence))
                .orElseThrow();
    }

    private record Result(int batch, SequenceOrder.Ticket ticket, boolean acknowledged) {}

    private static final class Connection {
        final SequenceOrder order = new SequenceOrder();
        final Deque<Integer> requests = new ArrayDeque<>();
        final Deque<Result> responses = new ArrayDeque<>();
    }

    /** A producer that behaves like Kafka's Java producer, and a partition whose appends fail and whose leader changes. */
    private static final class Simulation {
        private final SplittableRandom random;
        private final int firstSequence;
        private final boolean reportsLeaderChanges;
        private final PartitionRules rules = PartitionRules.from(PartitionRules.State.EMPTY);
        private final List<Integer> log = new ArrayList<>();
        private final TreeSet<Integer> unacknowledged = new TreeSet<>();
        private final TreeSet<Integer> toRetry = new TreeSet<>();
        private final Deque<Integer> atFormerLeaders = new ArrayDeque<>();
        private Connection connection = new Connection();
        private boolean leaderChanged;
        private int next;

        Simulation(int seed, boolean reportsLeaderChanges) {
            this.reportsLeaderChanges = reportsLeaderChanges;
            random = new SplittableRandom(seed);
            firstSequence = List.of(0, 500, Integer.MAX_VALUE - 2).get(seed % 3); // the last wraps around to 1
        }

        /** Returns the batches in the log once all are acknowledged, or once the producer is stuck. */
        List<Integer> run() {
            for (int step = 0; step < 5_000 && (next < BATCHES || !unacknowledged.isEmpty()); step++) {
                switch (random.nextInt(12)) {
                    case 0, 1, 2, 3 -> send();
                    case 4, 5, 6 -> append();
                    case 7, 8, 9 -> respond();
                    case 10 -> timeOutAtFormerLeader();
                    default -> disconnect(random.nextBoolean());
                }
            }
            return log;
        }

        private void send() {
            if (toRetry.isEmpty()
                    && next < BATCHES
                    && (unacknowledged.isEmpty() || next - unacknowledged.first() < ProducerStateEntry.BATCHES_MAX)) {
                unacknowledged.add(next);
                connection.requests.add(next++);
            } else if (!toRetry.isEmpty() && toRetry.first().equals(unacknowledged.first())) {
                connection.requests.add(toRetry.first());
                toRetry.remove(toRetry.first());
            }
        }

        private void append() {
            Integer batch = connection.requests.poll();
            if (batch == null) {
                return;
            }
            int sequence = (firstSequence + 2 * batch) & Integer.MAX_VALUE;
            SequenceOrder.Ticket ticket = admit(connection.order, 0, sequence);
            boolean acknowledged = false;
            if (random.nextInt(3) > 0) {
                BatchInfo info = new BatchInfo(PRODUCER, (short) 0, sequence, 2, 1, ticket.isOldest(leaderChanged));
                AppendOutcome outcome = rules.apply(info, 1, 1);
                if (outcome instanceof AppendOutcome.Accepted) {
                    log.add(batch);
                }
                acknowledged = !(outcome instanceof AppendOutcome.Refusal) && random.nextInt(4) > 0;
            }
            connection.responses.add(new Result(batch, ticket, acknowledged));
        }

        private void respond() {
            Result result = connection.responses.poll();
            if (result != null && result.acknowledged()) {
                result.ticket().stored();
                unacknowledged.remove(result.batch());
            } else if (result != null) {
                toRetry.add(result.batch());
            }
        }

        private void timeOutAtFormerLeader() {
            Integer batch = atFormerLeaders.poll();
            if (batch != null) {
                toRetry.add(batch);
            }
        }

        private void disconnect(boolean changesLeader) {
            List<Integer> inFlight = new ArrayList<>(
                    connection.responses.stream().map(Result::batch).toList());
            inFlight.addAll(connection.requests);
            (changesLeader ? atFormerLeaders : toRetry).addAll(inFlight);
            leaderChanged |= changesLeader && reportsLeaderChanges;
            connection = new Connection();
        }
    }
}

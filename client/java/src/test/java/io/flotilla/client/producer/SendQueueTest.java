package io.flotilla.client.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.ProducerRecord;
import io.flotilla.client.ProducerSettings;
import io.flotilla.client.RecordMetadata;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.metadata.TopicMetadata;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.Compression;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordBatch;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a send queue against a partition whose batch size limit changes while batches are in flight. */
class SendQueueTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final int LIMIT_AT_FIRST = 50_000;
    private static final ProducerSettings SETTINGS = ProducerSettings.DEFAULT
            .withLinger(Duration.ZERO)
            .withBatchBytes(4_096)
            .withCompression(Compression.NONE);

    private final Ledger ledger = new Ledger();
    private final RecordAccumulator recordAccumulator = new RecordAccumulator(
            SETTINGS,
            new BatchLimit(new TopicMetadata(
                    1, "t", "id", Map.of(BatchLimit.SETTING, Integer.toString(LIMIT_AT_FIRST)), List.of())),
            batch -> {},
            CompletableFuture::new);
    private final SendQueue sendQueue = new SendQueue(PARTITION, recordAccumulator, SETTINGS, ledger);
    private final StrictPartition partition = new StrictPartition();
    private final ArrayDeque<Sent> stream = new ArrayDeque<>();
    private final List<CompletableFuture<RecordMetadata>> futures = new ArrayList<>();
    private final List<Integer> sizes = new ArrayList<>();
    private long producerIds;
    private long budgetTaken;

    private record Sent(long correlationId, ByteBuffer batch) {}

    @Test
    void shouldSendARefusedBatchAgainAsSmallerOnes() {
        for (int i = 0; i < 12; i++) {
            add(300);
        }
        partition.limit = 1_500;

        deliverAll();

        assertThat(partition.stored).hasSize(12).isSorted();
        assertThat(partition.batches).isGreaterThan(2);
        assertThat(futures).allMatch(future -> !future.isCompletedExceptionally());
        assertThat(futures.get(11).join().offset()).isEqualTo(11);
        assertThat(ledger.settledBytes).isEqualTo(budgetTaken);
    }

    @Test
    void shouldFailOnlyTheRecordThatIsTooLargeAlone() {
        add(300);
        add(2_000);
        add(300);
        partition.limit = 1_500;

        deliverAll();

        assertThat(partition.stored).containsExactly(0, 2);
        assertThat(failureOf(futures.get(1)).code()).isEqualTo(ErrorCode.RECORD_TOO_LARGE);
        assertThat(failureOf(futures.get(1)).details()).containsEntry("outcome", "not_appended");
    }

    /** In smaller batches its records could be stored twice. */
    @Test
    void shouldNotDivideABatchThatMayBeStored() {
        add(300);
        add(300);
        send();
        partition.apply(stream.remove().batch());
        sendQueue.window().streamLost();
        partition.limit = 1 << 9;

        deliverAll();

        assertThat(partition.stored).containsExactly(0, 1);
        assertThat(failureOf(futures.get(0)).details()).containsEntry("outcome", "unknown");
    }

    /** Whatever the limit does, each record is stored once and in order, or fails because it alone is too large. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void shouldStoreEachRecordOnceWhileTheLimitChanges(long seed) {
        for (int run = 0; run < 40; run++) {
            new SendQueueTest().changeTheLimitAtRandom(seed * 1_000 + run);
        }
    }

    private void changeTheLimitAtRandom(long seed) {
        Random random = new Random(seed);
        int least = LIMIT_AT_FIRST;
        for (int step = 0; step < 300; step++) {
            int dice = random.nextInt(100);
            if (dice < 40) {
                add(random.nextInt(20) == 0 ? 2_500 : random.nextInt(600));
            } else if (dice < 45) {
                partition.limit = List.of(1_200, 2_000, 3_000, LIMIT_AT_FIRST).get(random.nextInt(4));
                least = Math.min(least, partition.limit);
            } else if (dice < 48) {
                loseStream(random);
            } else if (dice < 70) {
                send();
            } else if (!stream.isEmpty()) {
                answer(random.nextInt(10) == 0);
            }
        }
        deliverAll();

        assertThat(partition.stored).as("order, seed %d", seed).isSorted().doesNotHaveDuplicates();
        for (int i = 0; i < futures.size(); i++) {
            CompletableFuture<RecordMetadata> future = futures.get(i);
            assertThat(future).as("record %d, seed %d", i, seed).isDone();
            if (!future.isCompletedExceptionally()) {
                assertThat(partition.stored.get((int) future.join().offset()))
                        .as("seed %d", seed)
                        .isEqualTo(i);
            } else if (failureOf(future).details().containsValue("not_appended")) {
                assertThat(partition.stored).as("seed %d", seed).doesNotContain(i);
                assertThat(sizes.get(i) + 100).as("seed %d", seed).isGreaterThan(least);
            }
        }
        assertThat(ledger.settledBytes).as("seed %d", seed).isEqualTo(budgetTaken);
    }

    @Test
    void shouldBeginANewIdentityAfterALongSilence() {
        add(10);
        deliverAll();
        add(10);
        recordAccumulator.flush();

        sendQueue.fill(Duration.ofMinutes(29).toNanos());
        assertThat(sendQueue.window().isEmpty()).isFalse();
        deliverAll();
        add(10);
        recordAccumulator.flush();
        long muchLater = Duration.ofMinutes(60).toNanos();
        sendQueue.fill(muchLater);

        assertThat(sendQueue.window().isEmpty()).isTrue();
        assertThat(sendQueue.needsProducerId(muchLater)).isTrue();
    }

    private void add(int valueBytes) {
        byte[] value = ByteBuffer.allocate(Integer.BYTES + valueBytes)
                .putInt(futures.size())
                .array();
        ProducerRecord record = ProducerRecord.of(PARTITION, null, value);
        int size = RecordAccumulator.sizeOf(record);
        budgetTaken += size;
        sizes.add(valueBytes);
        futures.add(Objects.requireNonNull(recordAccumulator.add(record, 7, size, 0))
                .future());
    }

    private void send() {
        recordAccumulator.flush();
        sendQueue.fill(0);
        if (sendQueue.needsProducerId(0)) {
            sendQueue.window().begin(new ProducerIdAndEpoch(++producerIds, (short) 0));
            sendQueue.fill(0);
        }
        var next = sendQueue.window().nextToSend();
        while (next.isPresent()) {
            stream.add(new Sent(
                    sendQueue.window().sent(next.get()), next.get().batch().bytes()));
            next = sendQueue.window().nextToSend();
        }
    }

    private void answer(boolean busy) {
        Sent sent = stream.remove();
        if (busy) {
            sendQueue.rejected(sent.correlationId(), new Refused(ErrorCode.OVERLOADED, "busy"));
            return;
        }
        LogException refusal = partition.apply(sent.batch());
        if (refusal == null) {
            sendQueue.acknowledged(
                    sent.correlationId(),
                    partition.offsetOf(RecordBatch.at(sent.batch(), 0)),
                    1,
                    false,
                    OptionalLong.empty());
        } else {
            sendQueue.rejected(sent.correlationId(), refusal);
        }
    }

    private void loseStream(Random random) {
        int arrived = random.nextInt(stream.size() + 1);
        stream.stream().limit(arrived).forEach(sent -> partition.apply(sent.batch()));
        stream.clear();
        sendQueue.window().streamLost();
    }

    private void deliverAll() {
        for (int steps = 0; sendQueue.hasWork(0) || !stream.isEmpty(); steps++) {
            assertThat(steps).as("no end").isLessThan(10_000);
            send();
            while (!stream.isEmpty()) {
                answer(false);
            }
        }
    }

    private static LogException failureOf(CompletableFuture<?> future) {
        try {
            throw new AssertionError("expected a failure, got " + future.join());
        } catch (CompletionException failed) {
            return (LogException) Objects.requireNonNull(failed.getCause());
        }
    }

    /** Takes a batch only of its limit, and only behind the producer's last one; answers one it has as stored. */
    private static final class StrictPartition {
        private final List<Integer> stored = new ArrayList<>();
        private final Map<String, Long> offsets = new HashMap<>();
        private int limit = LIMIT_AT_FIRST;
        private int batches;
        private long producer = -1;
        private int nextSequence;

        @Nullable
        LogException apply(ByteBuffer bytes) {
            RecordBatch batch = RecordBatch.at(bytes, 0);
            batch.checkCrc();
            if (bytes.remaining() > limit) {
                return new Refused(
                        ErrorCode.RECORD_TOO_LARGE, "too large", Map.of("max_bytes", Integer.toString(limit)));
            }
            if (offsets.containsKey(nameOf(batch))) {
                return null;
            }
            int expected = batch.producerId() > producer ? 0 : nextSequence;
            if (batch.producerId() < producer || batch.baseSequence() != expected) {
                return new Refused(ErrorCode.OUT_OF_ORDER_SEQUENCE, "sequence " + batch.baseSequence());
            }
            producer = batch.producerId();
            nextSequence = batch.lastSequence() + 1;
            offsets.put(nameOf(batch), (long) stored.size());
            batches++;
            for (LogRecord record : batch.records()) {
                stored.add(
                        ByteBuffer.wrap(Objects.requireNonNull(record.value())).getInt());
            }
            return null;
        }

        long offsetOf(RecordBatch batch) {
            return offsets.getOrDefault(nameOf(batch), -1L);
        }

        private static String nameOf(RecordBatch batch) {
            return batch.producerId() + ":" + batch.baseSequence() + ":" + batch.lastSequence();
        }
    }

    /** The room that settled batches gave back. */
    private static final class Ledger implements BatchListener {
        private long settledBytes;

        @Override
        public void sending(ProducerBatch batch, int bytes) {}

        @Override
        public void split(ProducerBatch batch) {}

        @Override
        public void acknowledged(ProducerBatch batch) {
            settledBytes += batch.budgetBytes();
        }

        @Override
        public void failed(ProducerBatch batch) {
            settledBytes += batch.budgetBytes();
        }
    }
}

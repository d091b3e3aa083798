package io.flotilla.cli.produce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.RecordMetadata;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class RecordSenderTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final ProducerRecord RECORD = ProducerRecord.of(PARTITION, null, new byte[0]);

    private final Refused tooLarge = new Refused(ErrorCode.RECORD_TOO_LARGE, "too large");

    /** Acknowledges a record only when somebody waits for it. */
    private static final class Withheld extends CompletableFuture<RecordMetadata> {
        private final long offset;

        Withheld(long offset) {
            this.offset = offset;
        }

        @Override
        public CompletableFuture<RecordMetadata> whenComplete(
                BiConsumer<? super RecordMetadata, ? super Throwable> action) {
            return this;
        }

        @Override
        public RecordMetadata join() {
            return new RecordMetadata(PARTITION, offset, 0, 0, false);
        }
    }

    private static class WithholdingProducer implements Producer {
        private long sent;

        @Override
        public CompletableFuture<RecordMetadata> send(ProducerRecord record) {
            return new Withheld(sent++);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}

        @Override
        public void close(Duration timeout) {}
    }

    @Test
    void shouldWaitForTheOldestOfTenTimesTheRecordsThatMayBeUnreported() {
        AtomicLong reported = new AtomicLong();
        RecordSender run = new RecordSender(
                new WithholdingProducer(), stored -> assertThat(stored.offset()).isEqualTo(reported.getAndIncrement()));

        for (int sent = 0; sent < 500_000; sent++) {
            run.send(RECORD, sent + 1L);
        }
        assertThat(reported).hasValue(450_000);

        run.finish();
        assertThat(reported).hasValue(500_000);
    }

    /** The results are those of the lines in order, and the first is pending until the flush. */
    private static RecordSender senderOf(List<CompletableFuture<RecordMetadata>> results, List<Long> reported) {
        Iterator<CompletableFuture<RecordMetadata>> next = results.iterator();
        Producer producer = new WithholdingProducer() {
            @Override
            public CompletableFuture<RecordMetadata> send(ProducerRecord record) {
                return next.next();
            }

            @Override
            public void flush() {
                results.get(0).complete(stored(0));
            }
        };
        return new RecordSender(producer, stored -> reported.add(stored.offset()));
    }

    private static RecordMetadata stored(long offset) {
        return new RecordMetadata(PARTITION, offset, 0, 0, false);
    }

    @Test
    void shouldStopAtARejectedLineWhileEarlierOnesAreInFlight() {
        List<Long> reported = new ArrayList<>();
        RecordSender run =
                senderOf(List.of(new CompletableFuture<>(), CompletableFuture.failedFuture(tooLarge)), reported);
        run.send(RECORD, 1);

        assertThatThrownBy(() -> run.send(RECORD, 2))
                .hasMessage(
                        "line 2: too large; the records before that line are stored, and --skip-lines 1 resumes at it");
        assertThat(reported).containsExactly(0L);
    }

    @Test
    void shouldReportTheRecordsThatWereStoredAfterAFailedOne() {
        List<Long> reported = new ArrayList<>();
        CompletableFuture<RecordMetadata> second = new CompletableFuture<>();
        RecordSender run = senderOf(
                List.of(new CompletableFuture<>(), second, CompletableFuture.completedFuture(stored(1))), reported);
        List.of(1, 2, 3).forEach(line -> run.send(RECORD, line));

        second.completeExceptionally(tooLarge);

        assertThatThrownBy(run::finish).hasMessageContainingAll("line 2: ", "1 later records");
        assertThat(reported).containsExactly(0L, 1L);
    }
}

package io.flotilla.cli.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.Producer;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.RecordMetadata;
import io.flotilla.client.TopicPartition;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class RecordSenderTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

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

    private static final class WithholdingProducer implements Producer {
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
        ProducerRecord record = ProducerRecord.of(PARTITION, null, new byte[0]);

        for (int sent = 0; sent < 500_000; sent++) {
            run.send(record);
        }
        assertThat(reported).hasValue(450_000);

        run.finish();
        assertThat(reported).hasValue(500_000);
    }
}

package io.flotilla.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.client.scripted.ScriptedCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Callbacks run on a client thread, so blocking calls in them must fail instead of deadlocking. */
@SuppressWarnings("FutureReturnValueIgnored") // futures inside futures, looked at by the tests
@Timeout(30)
final class CallbacksTest {
    private static final Duration LINGER = Duration.ofSeconds(10);

    private ScriptedCluster cluster;
    private FlotillaClient client;
    private Producer producer;

    @BeforeEach
    void start() throws IOException {
        cluster = ScriptedCluster.start(1).withTopic("orders", 1);
        client = FlotillaClient.connect(cluster.settings());
        producer = client.producer(ProducerSettings.DEFAULT.withLinger(LINGER));
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    private static ProducerRecord order(int number) {
        return ProducerRecord.of("orders", null, new byte[] {(byte) number});
    }

    /** What a callback of a record meets, which is held back until it hangs on the record. */
    private <T> CompletableFuture<T> inCallback(Function<RecordMetadata, T> action) {
        CompletableFuture<T> done = producer.send(order(0)).thenApply(action);
        producer.flush();
        return done;
    }

    private static void assertTold(CompletableFuture<?> callback) {
        assertThatThrownBy(callback::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("a callback of the client must not block: hand the work to another thread");
    }

    @Test
    void shouldRefuseToFlushThere() {
        assertTold(inCallback(stored -> {
            producer.flush();
            return stored;
        }));

        assertThat(inCallback(RecordMetadata::offset).join())
                .as("the producer goes on")
                .isOne();
    }

    @Test
    void shouldRefuseToWaitThereForAnotherRecord() {
        assertTold(inCallback(stored -> producer.send(order(1)).join()));
        assertTold(inCallback(stored ->
                producer.send(order(1)).thenApply(RecordMetadata::offset).join()));
    }

    @Test
    void shouldRefuseToCloseThereButWithoutWaiting() {
        assertTold(inCallback(stored -> {
            producer.close();
            return stored;
        }));
        assertThat(inCallback(stored -> {
                    producer.close(Duration.ZERO);
                    return "closed";
                }))
                .succeedsWithin(Duration.ofSeconds(20))
                .isEqualTo("closed");
    }

    @Test
    void shouldLetACallbackSendAndAskTheCluster() {
        CompletableFuture<CompletableFuture<RecordMetadata>> sent = inCallback(stored -> {
            assertThat(client.admin().describeTopic("orders").partitionCount()).isOne();
            return producer.send(order(1));
        });

        producer.flush();

        assertThat(sent.join().join().offset()).isOne();
    }

    @Test
    void shouldNotLetACallbackWaitForRoomThatItKeepsFromComing() {
        Producer small = client.producer(ProducerSettings.DEFAULT
                .withLinger(LINGER)
                .withBatchBytes(1_024)
                .withBufferBytes(1 << 20));
        CompletableFuture<CompletableFuture<RecordMetadata>> sent = small.send(order(0))
                .thenApply(stored -> {
                    CompletableFuture<RecordMetadata> last = small.send(order(1));
                    while (!last.isDone()) {
                        last = small.send(ProducerRecord.of("orders", null, new byte[10_000]));
                    }
                    return last;
                });
        small.flush();

        assertThatThrownBy(() -> sent.join().join()).hasMessageContaining("a callback must not wait for it");
    }
}

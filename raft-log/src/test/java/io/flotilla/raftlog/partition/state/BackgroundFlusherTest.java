package io.flotilla.raftlog.partition.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BackgroundFlusherTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @Test
    void shouldRunSixteenOfTenTimesAsManyCheckpointsAndStillFlush() {
        CompletableFuture<Boolean> synced = new CompletableFuture<>();
        CompletableFuture<Boolean> flushed = new CompletableFuture<>();
        AtomicInteger begun = new AtomicInteger();

        try (BackgroundFlusher flusher = new BackgroundFlusher(1, Duration.ofSeconds(1), Duration.ofSeconds(30))) {
            try {
                for (int i = 0; i < 160; i++) {
                    flusher.executeCheckpoint(() -> {
                        begun.incrementAndGet();
                        synced.join();
                    });
                }
                flusher.execute(() -> flushed.complete(true));

                await().atMost(PATIENCE).during(Duration.ofMillis(200)).until(() -> begun.get() == 16);
                assertThat(flushed).succeedsWithin(PATIENCE);
            } finally {
                synced.complete(true);
            }
        }

        assertThat(begun).hasValue(160);
    }
}

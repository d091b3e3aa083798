package io.flotilla.raftlog.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DaemonThreadsTest {
    @Test
    void shouldQueueTenTimesTheTasksThatAPoolRunsAtOnce() {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        AtomicInteger done = new AtomicInteger();

        try (ThreadPoolExecutor pool = DaemonThreads.pool(4, DaemonThreads.named("test"))) {
            for (int i = 0; i < 40; i++) {
                pool.execute(() -> {
                    released.join();
                    done.incrementAndGet();
                });
            }
            int queued = pool.getQueue().size();
            released.complete(true);

            assertThat(pool.getLargestPoolSize()).isEqualTo(4);
            assertThat(queued).isEqualTo(36);
        }

        assertThat(done).hasValue(40);
    }
}

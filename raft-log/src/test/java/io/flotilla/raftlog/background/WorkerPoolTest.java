package io.flotilla.raftlog.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @Test
    void shouldRunTasksInTheirOrderWhateverTheyThrow() {
        List<Integer> order = new CopyOnWriteArrayList<>();
        try (WorkerPool pool = new WorkerPool(1, 1, Thread::new)) {
            pool.execute(() -> {
                throw new StackOverflowError("a bug of this test");
            });
            IntStream.range(0, 100).forEach(number -> pool.execute(() -> order.add(number)));
        }

        assertThat(order).hasSize(100).isSorted();
    }

    @Test
    void shouldPassTasksThatBlockUpToItsLimit() {
        CompletableFuture<Boolean> go = new CompletableFuture<>();
        AtomicInteger begun = new AtomicInteger();
        try (WorkerPool pool = new WorkerPool(1, 5, Thread::new)) {
            for (int i = 0; i < 50; i++) {
                pool.execute(() -> {
                    begun.incrementAndGet();
                    go.join();
                });
            }

            await().atMost(PATIENCE).during(Duration.ofMillis(200)).until(() -> begun.get() == 5);
            go.complete(true);
            await().atMost(PATIENCE).until(() -> begun.get() == 50);
        }
    }

    @Test
    void shouldKeepATaskForWhichThereWasNoThread() {
        AtomicBoolean noThreads = new AtomicBoolean(true);
        AtomicInteger done = new AtomicInteger();
        try (WorkerPool pool = new WorkerPool(1, 1, task -> {
            if (noThreads.getAndSet(false)) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            return new Thread(task);
        })) {
            pool.execute(done::incrementAndGet);
            pool.execute(done::incrementAndGet);
        }

        assertThat(done).hasValue(2);
    }
}

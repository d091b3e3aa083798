package io.flotilla.raftlog.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class DeferredTaskTest {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final DeferredTask task = new DeferredTask(() -> events.add("task"));

    private void requestAs(String event) {
        task.request();
        events.add(event);
    }

    @Test
    void shouldRunOnceAfterABatchAndAtOnceOutsideOne() {
        DeferredTask.batch(() -> {
            requestAs("first");
            DeferredTask.batch(() -> requestAs("second"));
        });
        requestAs("outside");

        assertThat(events).containsExactly("first", "second", "task", "task", "outside");
    }

    @Test
    void shouldRunBeforeItsBatchWaits() {
        DeferredTask.batch(() -> {
            task.request();
            DeferredTask.runRequested();
            events.add("waits");
        });

        assertThat(events).containsExactly("task", "waits");
    }

    @Test
    void shouldRunAlthoughItsBatchFails() {
        assertThatThrownBy(() -> DeferredTask.batch(() -> {
                    task.request();
                    throw new IllegalStateException("a bug");
                }))
                .hasMessage("a bug");
        requestAs("outside");

        assertThat(events).containsExactly("task", "task", "outside");
    }

    @Test
    void shouldRunAfterTheTasksThatAreQueuedInAPool() {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        try (WorkerPool pool = new WorkerPool(1, 1, DaemonThreads.named("deferring"))) {
            DeferredTask.batch(() -> {
                pool.execute(() -> requestAs("first"));
                pool.execute(() -> {
                    requestAs("second");
                    pool.execute(() -> done.complete(true));
                });
            });
            assertThat(done).succeedsWithin(Duration.ofSeconds(20));
        }

        assertThat(events).containsExactly("first", "second", "task");
    }

    @Test
    void shouldRunBeforeTheTasksThatItsBatchSchedulesInAPool() {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        try (WorkerPool pool = new WorkerPool(1, 1, DaemonThreads.named("deferring"))) {
            pool.execute(() -> {
                pool.execute(() -> done.complete(events.add("scheduled")));
                requestAs("first");
            });

            assertThat(done).succeedsWithin(Duration.ofSeconds(20));
        }

        assertThat(events).containsExactly("first", "task", "scheduled");
    }

    @Test
    void shouldRunOnAnotherWorkerIfItsOwnBlocks() {
        CompletableFuture<Boolean> ran = new CompletableFuture<>();
        try (WorkerPool pool = new WorkerPool(1, 2, DaemonThreads.named("deferring"))) {
            pool.execute(() -> {
                new DeferredTask(() -> ran.complete(true)).request();
                ran.join();
            });

            assertThat(ran).succeedsWithin(Duration.ofSeconds(20));
        }
    }
}

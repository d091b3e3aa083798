package io.flotilla.raftlog.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.background.SerialTaskExecutor.SerialTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SerialTaskExecutorTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final ExecutorService oneThread = Executors.newSingleThreadExecutor();
    private final ExecutorService fourThreads = Executors.newFixedThreadPool(4);
    private final SerialTaskExecutor turns = new SerialTaskExecutor(oneThread);
    private final SerialTaskExecutor many = new SerialTaskExecutor(fourThreads);

    @AfterEach
    void close() {
        oneThread.shutdownNow();
        fourThreads.shutdownNow();
    }

    @Test
    void shouldGiveEachAsMuchAsTheOthers() throws InterruptedException {
        List<Integer> order = Collections.synchronizedList(new ArrayList<>());
        List<SerialTask> seats = new ArrayList<>();
        CountDownLatch allAsked = new CountDownLatch(1);
        for (int i = 0; i < 3; i++) {
            int name = i;
            seats.add(turns.register(() -> {
                order.add(name);
                if (Collections.frequency(order, name) < 3) {
                    seats.get(name).schedule();
                }
            }));
        }
        SerialTask gate = turns.register(() -> awaitQuietly(allAsked));

        gate.schedule();
        seats.forEach(SerialTask::schedule);
        allAsked.countDown();

        await().atMost(PATIENCE).until(() -> order.size() == 9);
        assertThat(order).containsExactly(0, 1, 2, 0, 1, 2, 0, 1, 2);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void shouldNeverLoseARequestNorRunTwoTurnsOfOneAtOnce() throws InterruptedException {
        AtomicInteger asked = new AtomicInteger();
        AtomicInteger seen = new AtomicInteger();
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger together = new AtomicInteger();
        SerialTask serialTask = many.register(() -> {
            if (inside.incrementAndGet() > 1) {
                together.incrementAndGet();
            }
            seen.set(asked.get());
            inside.decrementAndGet();
        });
        List<Thread> askers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Thread asker = new Thread(() -> {
                for (int n = 0; n < 20_000; n++) {
                    asked.incrementAndGet();
                    serialTask.schedule();
                }
            });
            askers.add(asker);
            asker.start();
        }
        for (Thread asker : askers) {
            asker.join();
        }

        await().atMost(PATIENCE).until(() -> seen.get() == 80_000);
        assertThat(together).hasValue(0);
    }

    @Test
    void shouldGoOnAfterATurnThatFailed() {
        AtomicInteger turnsTaken = new AtomicInteger();
        SerialTask serialTask = turns.register(() -> {
            if (turnsTaken.incrementAndGet() == 1) {
                throw new IllegalStateException("first");
            }
        });

        serialTask.schedule();
        await().atMost(PATIENCE).until(() -> turnsTaken.get() == 1);
        serialTask.schedule();

        await().atMost(PATIENCE).until(() -> turnsTaken.get() == 2);
    }

    @Test
    void shouldGoOnAfterAMomentWithoutThreads() {
        AtomicBoolean noThreads = new AtomicBoolean(true);
        AtomicInteger turnsTaken = new AtomicInteger();
        SerialTaskExecutor few = new SerialTaskExecutor(task -> {
            if (noThreads.get()) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            oneThread.execute(task);
        });
        SerialTask serialTask = few.register(turnsTaken::incrementAndGet);

        assertThatCode(serialTask::schedule).doesNotThrowAnyException();
        noThreads.set(false);
        serialTask.schedule();

        await().atMost(PATIENCE).until(() -> turnsTaken.get() == 1);
    }

    @Test
    void shouldStepAsideForATurnThatIsGoingOn() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        SerialTask serialTask = turns.register(() -> {
            begun.countDown();
            awaitQuietly(end);
        });

        serialTask.schedule();
        begun.await();

        assertThat(serialTask.tryRunInline(() -> {})).isFalse();
        end.countDown();
        await().atMost(PATIENCE).until(() -> serialTask.tryRunInline(() -> {}));
    }
}

package io.flotilla.broker.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatcherTest {
    private final List<List<Integer>> calls = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<List<Integer>>> responses = new CopyOnWriteArrayList<>();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Batcher<Integer, Integer> batcher = new Batcher<>(
            requests -> {
                CompletableFuture<List<Integer>> response = new CompletableFuture<>();
                responses.add(response);
                calls.add(requests);
                return response;
            },
            request -> request,
            tasks::add);

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    @Test
    void shouldCombineRequestsInOrderAndNotWaitForACallThatHangs() {
        CompletableFuture<Integer> hanging = batcher.submit(1);
        runTasks();
        List<CompletableFuture<Integer>> later =
                Stream.of(2, 3, Batcher.CALL_BYTES).map(batcher::submit).toList();

        await().until(() -> {
            runTasks();
            return calls.size() == 3;
        });
        responses.get(1).complete(List.of(20, 30));
        responses.get(2).completeExceptionally(new IllegalStateException("lost"));
        runTasks();

        assertThat(calls).containsExactly(List.of(1), List.of(2, 3), List.of(Batcher.CALL_BYTES));
        assertThat(hanging).isNotDone();
        assertThat(later.get(1)).isCompletedWithValue(30);
        assertThat(later.get(2)).isCompletedExceptionally();
    }

    @Test
    void shouldRefuseRequestsPastItsLimitAndTakeThemAgainLater() {
        int fitting = Batcher.PENDING_BYTES_MAX / Batcher.CALL_BYTES;

        List<CompletableFuture<Integer>> results = Stream.generate(() -> batcher.submit(Batcher.CALL_BYTES))
                .limit(10L * fitting)
                .toList();

        assertThat(results).filteredOn(result -> !result.isDone()).hasSize(fitting);
        runTasks();
        responses.get(0).complete(List.of(1));
        runTasks();
        assertThat(batcher.submit(1)).isNotDone();
    }

    @Test
    void shouldBeginNoCallBeforeCombinedWorkEnds() {
        assertThatThrownBy(() -> Batcher.combining(() -> {
                    var unused = Batcher.combining(() -> batcher.submit(1));
                    runTasks();
                    unused = batcher.submit(2);
                    throw new IllegalStateException("interrupted work");
                }))
                .hasMessage("interrupted work");
        runTasks();
        assertThat(calls).containsExactly(List.of(1, 2));

        responses.get(0).complete(List.of(10, 20));
        runTasks();
        assertThat(batcher.submit(3)).isNotDone();
        await().until(() -> {
            runTasks();
            return calls.size() == 2;
        });
    }
}

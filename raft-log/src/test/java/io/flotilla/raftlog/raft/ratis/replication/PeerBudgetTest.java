package io.flotilla.raftlog.raft.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.background.SerialTaskExecutor;
import io.flotilla.raftlog.background.SerialTaskExecutor.SerialTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerBudgetTest {
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final SerialTaskExecutor turns = new SerialTaskExecutor(thread);
    private final List<String> called = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        thread.shutdownNow();
    }

    @Test
    void shouldCallThoseWhoWaitInTheirOrderOnceThereIsRoom() {
        PeerBudget budget = new PeerBudget(100);
        SerialTask first = turns.register(() -> called.add("first"));
        SerialTask second = turns.register(() -> called.add("second"));
        assertThat(budget.hasCapacity(first)).isTrue();
        budget.acquire(60);
        assertThat(budget.hasCapacity(first)).isTrue();
        budget.acquire(60);

        assertThat(budget.hasCapacity(first)).isFalse();
        assertThat(budget.hasCapacity(second)).isFalse();
        budget.release(10);
        assertThat(called).isEmpty();
        budget.release(50);

        await().atMost(Duration.ofSeconds(10)).until(() -> called.size() == 2);
        assertThat(called).containsExactly("first", "second");
        assertThat(budget.usedBytes()).isEqualTo(60);
    }
}

package io.flotilla.raftlog.raft.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.ratis.net.RejectionCounter;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Offers the pool for blocking tasks ten times the tasks that it accepts while its threads are blocked. */
class RequestDispatcherTest {
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @AfterEach
    void release() {
        released.complete(true);
    }

    @Test
    @SuppressWarnings("NullAway") // the tasks use no Raft server and no connection
    void shouldRefuseBlockingTasksPastTheQueueAndRunTheOthers() throws InterruptedException {
        int accepted = 16 + 8_192;
        Map<String, Integer> rejected = new HashMap<>();
        RejectionCounter rejectionCounter = new RejectionCounter(new RaftObserver() {
            @Override
            public void refused(String reason) {
                rejected.merge(reason, 1, Integer::sum);
            }
        });
        CountDownLatch finished = new CountDownLatch(accepted);

        try (RequestDispatcher requestDispatcher =
                new RequestDispatcher(null, null, null, rejectionCounter, null, "test")) {
            for (int task = 0; task < 10 * accepted; task++) {
                requestDispatcher.runBlocking(() -> {
                    released.join();
                    finished.countDown();
                });
            }
            release();

            assertThat(rejected).isEqualTo(Map.of("overloaded", 9 * accepted));
            assertThat(finished.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }
}

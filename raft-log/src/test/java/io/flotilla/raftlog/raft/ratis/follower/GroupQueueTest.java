package io.flotilla.raftlog.raft.ratis.follower;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.background.SerialTaskExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupQueueTest {
    @Test
    void shouldRefuseRequestsOfAGroupPastTheLimitAndRunTheRestInOrder() {
        Queue<Runnable> tasks = new ArrayDeque<>();
        GroupQueue queue = new GroupQueue(new SerialTaskExecutor(tasks::add));
        List<Integer> ran = new ArrayList<>();

        List<Integer> taken = IntStream.range(0, 640)
                .filter(number -> queue.offer(() -> ran.add(number)))
                .boxed()
                .toList();
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }

        assertThat(taken).hasSize(64).isEqualTo(ran);
        assertThat(queue.offer(() -> {})).isTrue();
    }
}

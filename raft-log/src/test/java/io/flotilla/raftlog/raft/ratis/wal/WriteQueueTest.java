package io.flotilla.raftlog.raft.ratis.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class WriteQueueTest {
    private final WriteQueue queue = new WriteQueue();
    private final Write first = new Write(null, WalRecord.of(WalRecord.Action.REMOVE, 1, 0, 0, null));
    private final Write second = new Write(null, first.record());

    @Test
    void shouldCloseOnlyAfterDrainingAndStayClosed() {
        assertThatIllegalStateException().isThrownBy(queue::finishDraining);
        assertThat(queue.offer(first)).isTrue();

        queue.startDraining();
        assertThat(queue.offer(second)).isFalse();
        assertThatIllegalStateException().isThrownBy(queue::finishDraining);

        queue.remove(first);
        queue.finishDraining();
        queue.startDraining();
        assertThat(queue.state()).isEqualTo(WriteQueue.State.CLOSED);
        assertThat(queue.offer(second)).isFalse();
    }

    @Test
    void shouldRejectARemovalOutOfOrder() {
        queue.offer(first);
        queue.offer(second);

        assertThatIllegalStateException().isThrownBy(() -> queue.remove(second));
        assertThat(queue.peek()).isSameAs(first);
    }
}

package io.flotilla.raftlog.raft.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.impl.UncachedTermIndex;
import org.junit.jupiter.api.Test;

class PendingProposalsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final PendingProposals proposals =
            new PendingProposals(new GroupId(new UUID(1, 1)), new RaftSettings.Proposals(2, 1 << 20, TIMEOUT));

    @Test
    void shouldNotAnswerWithAnotherLeadersEntryOfTheSameIndex() {
        CompletableFuture<Object> answer = propose(5, 10, 0);

        assertThat(proposals.take(new LogPosition(2, 5))).isNull();
        assertThat(proposals.take(new LogPosition(1, 5))).isSameAs(answer);
    }

    @Test
    void shouldCountAProposalThatTimedOutUntilItsEntryIsCommitted() {
        CompletableFuture<Object> early = propose(5, 10, 0);
        CompletableFuture<Object> late = propose(6, 10, 1);

        proposals.expire(TIMEOUT.toNanos());

        assertThat(early).isCompletedExceptionally();
        assertThat(late).isNotDone();
        assertThatThrownBy(() -> propose(7, 10, 2).isDone()).hasMessageContaining("too many entries");
        assertThat(proposals.take(new LogPosition(1, 5))).isSameAs(early);
        assertThat(propose(7, 10, 2)).isNotDone();
    }

    @Test
    void shouldHaveAllItsBytesAgainWhenTheLeadershipHasEnded() {
        CompletableFuture<Object> large = propose(5, 1 << 20, 0);
        assertThatThrownBy(() -> propose(6, 1, 0).isDone()).isInstanceOf(Refused.class);

        proposals.fail(new IllegalStateException("deposed"));

        assertThat(large).isCompletedExceptionally();
        assertThat(propose(5, 1 << 20, 0)).isNotDone();
    }

    @Test
    void shouldRefuseTenTimesItsLimitAndKeepWhatItTook() {
        List<CompletableFuture<Object>> taken = List.of(propose(5, 1 << 19, 0), propose(6, 1 << 19, 0));

        for (int attempt = 0; attempt < 20; attempt++) {
            assertThatThrownBy(() -> propose(7, 1 << 19, 0).isDone()).isInstanceOf(Refused.class);
        }

        assertThat(proposals.take(new LogPosition(1, 5))).isSameAs(taken.get(0));
        assertThat(proposals.take(new LogPosition(1, 6))).isSameAs(taken.get(1));
        assertThat(propose(7, 1 << 20, 0)).isNotDone();
    }

    private CompletableFuture<Object> propose(long index, int bytes, long nowNanos) {
        CompletableFuture<Object> answer = new CompletableFuture<>();
        proposals.add(new UncachedTermIndex(1, index), bytes, nowNanos, answer);
        return answer;
    }
}

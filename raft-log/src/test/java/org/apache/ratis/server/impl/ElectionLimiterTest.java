package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ElectionLimiterTest {
    private static final long PATIENCE_NANOS = 1_000;
    private static final int FIRST = -100;

    private final AtomicLong now = new AtomicLong();
    private final Queue<Runnable> looks = new ArrayDeque<>();
    private final ElectionLimiter gate =
            new ElectionLimiter(PATIENCE_NANOS, now::get, (look, millis) -> looks.add(look));
    private final List<Integer> admitted = new ArrayList<>();
    private final List<Integer> abandoned = new ArrayList<>();
    private final Set<Integer> elected = new HashSet<>();

    @Test
    void shouldAdmitTheNextInLineForEachElectionThatEnds() {
        IntStream.range(0, 10 * ElectionLimiter.CANDIDATES_MAX).forEach(this::enter);
        assertThat(admitted).hasSize(ElectionLimiter.CANDIDATES_MAX);

        elected.addAll(List.of(3, 7));
        looks.remove().run();

        assertThat(admitted).hasSize(ElectionLimiter.CANDIDATES_MAX + 2).isSorted();
    }

    @Test
    void shouldNotWaitForEverForElectionsThatNobodyCanWin() {
        IntStream.range(0, ElectionLimiter.CANDIDATES_MAX + 2).forEach(this::enter);

        now.set(PATIENCE_NANOS);
        looks.remove().run();

        assertThat(admitted).hasSize(ElectionLimiter.CANDIDATES_MAX + 2);
        assertThat(abandoned).containsExactly(0, 1);
    }

    @Test
    void shouldRestWhenNobodyWaits() {
        IntStream.rangeClosed(0, ElectionLimiter.CANDIDATES_MAX).forEach(this::enter);
        elected.add(0);
        looks.remove().run();

        assertThat(looks).isEmpty();
    }

    @Test
    void shouldAdmitByPriorityAfterAPause() {
        gate.setPaused(true);
        List.of(1, 2, -1, -2, FIRST).forEach(this::enter);
        assertThat(admitted).isEmpty();

        gate.setPaused(false);

        assertThat(admitted).containsExactly(FIRST, -1, -2, 1, 2);
    }

    /** Negative members are preferred. */
    private void enter(int member) {
        gate.enter(new ElectionLimiter.Candidate() {
            @Override
            public void admit() {
                admitted.add(member);
            }

            @Override
            public void abandon() {
                abandoned.add(member);
            }

            @Override
            public ElectionLimiter.Priority priority() {
                if (member == FIRST) {
                    return ElectionLimiter.Priority.FIRST;
                }
                return member < 0 ? ElectionLimiter.Priority.PREFERRED : ElectionLimiter.Priority.NORMAL;
            }

            @Override
            public boolean isCampaigning() {
                return !elected.contains(member);
            }
        });
    }
}

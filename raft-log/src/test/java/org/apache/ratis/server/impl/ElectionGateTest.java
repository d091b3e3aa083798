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

class ElectionGateTest {
    private static final long PATIENCE_NANOS = 1_000;

    private final AtomicLong now = new AtomicLong();
    private final Queue<Runnable> looks = new ArrayDeque<>();
    private final ElectionGate gate = new ElectionGate(PATIENCE_NANOS, now::get, (look, millis) -> looks.add(look));
    private final List<Integer> admitted = new ArrayList<>();
    private final Set<Integer> elected = new HashSet<>();

    @Test
    void shouldAdmitTheNextInLineForEachElectionThatEnds() {
        IntStream.range(0, 500).forEach(this::enter);
        assertThat(admitted).hasSize(ElectionGate.STANDING_MAX);

        elected.addAll(List.of(3, 7));
        looks.remove().run();

        assertThat(admitted).hasSize(ElectionGate.STANDING_MAX + 2).isSorted();
    }

    @Test
    void shouldNotWaitForEverForElectionsThatNobodyCanWin() {
        IntStream.range(0, 20).forEach(this::enter);

        now.set(PATIENCE_NANOS);
        looks.remove().run();

        assertThat(admitted).hasSize(20);
    }

    @Test
    void shouldRestWhenNobodyStands() {
        enter(0);

        elected.add(0);
        looks.remove().run();

        assertThat(looks).isEmpty();
    }

    private void enter(int member) {
        gate.enter(new ElectionGate.Candidate() {
            @Override
            public void admit() {
                admitted.add(member);
            }

            @Override
            public boolean isStanding() {
                return !elected.contains(member);
            }
        });
    }
}

package io.flotilla.raftlog.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PollSetTest {
    private static final int IDLE_MAX = 4;

    private final PollSet set = new PollSet(IDLE_MAX);
    private final List<Integer> checked = new ArrayList<>();
    private final List<PollSet.Item> items = IntStream.range(0, 10 * IDLE_MAX)
            .mapToObj(number -> set.newItem(() -> checked.add(number)))
            .toList();

    @BeforeEach
    void add() {
        items.forEach(PollSet.Item::add);
        set.poll();
        assertThat(checked).hasSameSizeAs(items);
        checked.clear();
    }

    @Test
    void shouldCheckAFewIdleItemsInEachPassAndAllInTurn() {
        set.poll();
        assertThat(checked).hasSize(IDLE_MAX);

        IntStream.range(0, 9).forEach(pass -> set.poll());

        assertThat(checked).hasSameSizeAs(items).doesNotHaveDuplicates();
    }

    @Test
    void shouldCheckEveryActivatedItemOnceUnlessItWasRemoved() {
        items.forEach(PollSet.Item::activate);
        items.forEach(PollSet.Item::activate);
        items.get(0).remove();
        set.poll();

        assertThat(checked).hasSize(items.size() - 1).doesNotHaveDuplicates().doesNotContain(0);
    }
}

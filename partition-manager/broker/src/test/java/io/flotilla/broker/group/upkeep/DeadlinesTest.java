package io.flotilla.broker.group.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeadlinesTest {
    private final Deadlines<String> deadlines = new Deadlines<>();

    @Test
    void shouldHoldEachKeyOnceWithItsEarliestTime() {
        IntStream.range(0, 10_000).forEach(i -> deadlines.schedule("often", 20 + Math.abs(5_000 - i)));
        deadlines.schedule("first", 10);
        deadlines.schedule("later", 21);
        deadlines.schedule("cancelled", 1);
        deadlines.cancel("cancelled");

        assertThat(deadlines.takeDue(9)).isEmpty();
        assertThat(deadlines.takeDue(20)).containsExactly("first", "often");
        assertThat(deadlines.takeDue(Long.MAX_VALUE)).containsExactly("later");
    }
}

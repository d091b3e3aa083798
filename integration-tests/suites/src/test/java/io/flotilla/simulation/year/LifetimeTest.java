package io.flotilla.simulation.year;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class LifetimeTest {
    private final Lifetime lifetime = Lifetime.of("retention.ms", 1_000_000);
    private final Moment since = new Moment(5_000, 0);

    @Test
    void shouldCountOutagesTowardsTheMinimum() {
        lifetime.requireNotEarly(since, new Moment(1_005_000, 0), () -> "a record went");

        assertThatThrownBy(() -> lifetime.requireNotEarly(since, new Moment(1_004_999, 0), () -> "a record went"))
                .hasMessage("early: a record went after PT16M39.999S of real time, with retention.ms=1000000");
    }

    @Test
    void shouldAllowTwoPercentAndASecondBesidesOutages() {
        lifetime.requireNotLate(since, new Moment(9_000_000, 1_021_000), () -> "a record is there");

        assertThatThrownBy(() ->
                        lifetime.requireNotLate(since, new Moment(9_000_000, 1_021_001), () -> "a record is there"))
                .hasMessageStartingWith("late: a record is there after PT17M1.001S");
    }
}

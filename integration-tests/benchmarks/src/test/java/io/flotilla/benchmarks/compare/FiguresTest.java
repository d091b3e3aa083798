package io.flotilla.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FiguresTest {
    private static final Figures.Row WRITE = new Figures.Row("write", 16, Measure.THROUGHPUT);

    private final Figures figures = new Figures(List.of("Ours", "Absent", "Peer"), "Peer");

    @Test
    void shouldDivideMediansByThePeers() {
        List.of(30.0, 10.0, 90.0).forEach(value -> figures.add(WRITE, "Ours", value));
        figures.add(WRITE, "Peer", 20);

        assertThat(figures.markdown()).endsWith("| write | 16 | MB/s | 30 (10-90) ×1.50 |  | 20 |");
        assertThat(figures.json().get(0))
                .containsEntry("system", "Ours")
                .containsEntry("megabytesPerSecond", Map.of("median", 30.0, "min", 10.0, "max", 90.0, "ratio", 1.5));
    }

    @Test
    void shouldHaveNoRatioWhereThePeerHasZero() {
        figures.add(WRITE, "Ours", 1);
        figures.add(WRITE, "Peer", 0);

        assertThat(figures.ratio(WRITE, "Ours")).isEmpty();
    }
}

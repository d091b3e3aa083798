package io.flotilla.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResultTableTest {
    private final ResultTable resultTable = new ResultTable("System", "Load", "Partitions");
    private final ResultTable.Row ours = resultTable.row("Ours", "write", 16);
    private final ResultTable.Row peers = resultTable.row("Peer", "write", 16);

    @Test
    void shouldDivideMediansByThePeers() {
        List.of(30.0, 10.0, 90.0).forEach(value -> ours.addRanged("MB/s", 0, value));
        peers.addRanged("MB/s", 0, 20);

        assertThat(resultTable.markdown(List.of("Ours", "Absent", "Peer"), "Peer"))
                .containsExactly(
                        "| Load | Partitions | Measure | Ours | Absent | Peer |",
                        "|---|---|---|---|---|---|",
                        "| write | 16 | MB/s | 30 (10-90) ×1.50 |  | 20 |");
        assertThat(resultTable
                        .json(Map.of("MB/s", "megabytesPerSecond"), "Peer")
                        .get(0))
                .containsEntry("system", "Ours")
                .containsEntry("partitions", 16)
                .containsEntry("megabytesPerSecond", Map.of("median", 30.0, "min", 10.0, "max", 90.0, "ratio", 1.5));
    }

    @Test
    void shouldHaveNoRatioWhereThePeerHasZero() {
        ours.add("MB/s", 0, 1);
        peers.add("MB/s", 0, 0);

        assertThat(resultTable.ratio(List.of("Ours", "write", 16), "MB/s", "Peer"))
                .isEmpty();
    }

    @Test
    void shouldKeepTheShapeOfACellHoweverManyRepetitionsItHas() {
        ours.addRanged("RECORDS/S", 0, 1_500).add("P50 MS", 2, 1_234.5);
        List.of(3.0, 1.0, 8.0)
                .forEach(value -> peers.addRanged("RECORDS/S", 0, value).add("P50 MS", 2, value));

        assertThat(resultTable.lines())
                .containsExactly(
                        "System  Load   Partitions            RECORDS/S   P50 MS",
                        "Ours    write          16  1,500 (1,500-1,500)  1234.50",
                        "Peer    write          16              3 (1-8)     3.00");
    }
}

package io.flotilla.suite.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.history.Records;
import io.flotilla.raftlog.partition.AppendResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every test begins with values 0 to 2 of one producer acknowledged at offsets 0 to 2, and the second of them read. */
class SimHistoryTest {
    private final SimHistory history;

    SimHistoryTest(@TempDir Path directory) {
        history = SimHistory.open(directory, new SimPlan(1, 3, List.of()));
        history.sending(1, 0, 3);
        history.acknowledged(1, 0, 3, new AppendResult(0, 2, 1, false, 0));
        history.read(1, history.nanos(), records(1, 1));
    }

    @AfterEach
    void closeHistory() {
        history.close();
    }

    @Test
    void shouldFindNothingWhereAllIsWell() {
        history.sending(1, 3, 2);
        history.givenUp(1, 3, 2);
        history.barrierPassed(1, history.nanos(), 3);
        holds(1, 0, 0, 1, 2);
        holds(2, 0, 0, 1, 2);

        assertThat(history.check()).isEmpty();
    }

    @Test
    void shouldFindWhatWasAcknowledgedOrReadAndIsGone() {
        holds(1, 0, 0);

        assertThat(checksViolated()).containsOnly("C1", "C11");
    }

    @Test
    void shouldFindWhatIsThereTwiceOrWasNeverSent() {
        holds(1, 0, 0, 1, 2, 2, 3);

        assertThat(checksViolated()).containsOnly("C2", "C4");
    }

    @Test
    void shouldFindReplicasThatDiffer() {
        history.sending(1, 3, 2);
        holds(1, 0, 0, 1, 2, 3);
        holds(2, 0, 0, 1, 2, 4);
        holds(3, 0, 0, 1, 2);

        assertThat(history.check())
                .contains("node 1 has 4 records of offsets 0 to 4, and node 3 has 3 records of offsets 0 to 3")
                .anyMatch(found -> found.startsWith("C16 "));
    }

    @Test
    void shouldForgiveOnlyWhatWasTrimmed() {
        history.trimming(1);
        holds(1, 2, 2);

        assertThat(history.check()).containsExactly("the log of node 1 begins at 2, and was trimmed to 1");
    }

    @Test
    void shouldFindAnswersThatContradictEachOther() {
        history.sending(2, 0, 1);
        history.acknowledged(2, 0, 1, new AppendResult(2, 2, 1, false, 0));
        history.barrierPassed(3, history.nanos(), 2);
        history.led(1, 7);
        history.led(2, 7);
        holds(1, 0, 0, 1, 2);

        assertThat(checksViolated()).containsOnly("C1", "C5", "C7", "C10", "C23");
    }

    @Test
    void shouldKnowAtOnceThatTwoReadsOfAnOffsetDiffer() {
        history.read(2, history.nanos(), records(1, 1));
        assertThat(history.isViolated()).isFalse();

        history.read(3, history.nanos(), records(1, 2));

        assertThat(history.isViolated()).isTrue();
        assertThat(checksViolated()).contains("C5");
    }

    private void holds(int node, long start, long... sequences) {
        history.holds(node, start, start + sequences.length, records(start, sequences));
    }

    private static Records records(long start, long... sequences) {
        Records records = new Records();
        for (long sequence : sequences) {
            records.add(start + records.size(), 1, sequence, 0);
        }
        return records;
    }

    private List<String> checksViolated() {
        return history.check().stream().map(found -> found.split(" ", 2)[0]).toList();
    }
}

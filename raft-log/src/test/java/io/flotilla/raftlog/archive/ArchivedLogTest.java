package io.flotilla.raftlog.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ArchivedLogTest {
    private static ArchivedRange segment(long base, long end) {
        return new ArchivedRange("archive/segments/topic/0/" + base + "-" + end, 0, base, end, 100, 10, base, end);
    }

    private static ArchivedLog logOf(ArchivedRange... segments) {
        return ArchivedLog.NONE.with(1, List.of(segments), 0);
    }

    @Test
    void shouldIgnoreTheUploadOfAReplacedLeader() {
        ArchivedLog log = logOf(segment(0, 10));

        assertThat(log.with(1, List.of(segment(0, 10)), 0)).isEqualTo(log);
        assertThat(log.with(1, List.of(segment(10, 20)), 0)).isEqualTo(log);
        assertThat(log.with(2, List.of(segment(10, 20)), 0).endOffset()).isEqualTo(20);
    }

    @Test
    void shouldHaveNoGapAfterTheLogStartOffset() {
        assertThat(ArchivedLog.NONE.with(1, List.of(segment(10, 20)), 9)).isEqualTo(ArchivedLog.NONE);
        assertThat(logOf(segment(0, 10)).with(2, List.of(segment(11, 20)), 0).endOffset())
                .isEqualTo(10);
        assertThat(ArchivedLog.NONE
                        .with(1, List.of(segment(0, 10), segment(10, 20)), 15)
                        .ranges())
                .containsExactly(segment(10, 20));
    }

    @Test
    void shouldNeverMakeARecordRemoteBeforeItIsArchived() {
        ArchivedLog log = logOf(segment(0, 10)).withLocalStart(25, 7);

        assertThat(log.localStartOffset()).isEqualTo(10);
        assertThat(ArchivedLog.NONE.withLocalStart(25, 7)).isEqualTo(ArchivedLog.NONE);
        assertThat(log.from(3).isRemote(2)).isFalse();
        assertThat(log.from(3).isRemote(9)).isTrue();
        assertThat(log.from(10).hasRemoteRecords()).isFalse();
    }

    @Test
    void shouldStaySmallWithAMillionSegments() {
        Random random = new Random(1);
        ArchivedLog log = ArchivedLog.NONE;
        int rangesMax = 0;
        for (long base = 0; base < 1_000_000; ) {
            int count = 1 + random.nextInt(32);
            log = log.with(
                    log.version() + 1,
                    LongStream.range(base, base + count)
                            .mapToObj(at -> segment(at, at + 1))
                            .toList(),
                    0);
            base += count;
            while (log.nextPage().isPresent()) {
                log = log.with(
                        log.version() + 1,
                        List.of(ArchivedRange.page("page", log.nextPage().orElseThrow(), 10)),
                        0);
            }
            rangesMax = Math.max(rangesMax, log.ranges().size());
            assertThat(log.bytes()).isEqualTo(100 * base);
        }

        assertThat(rangesMax).isLessThan(4 * ArchivedLog.PAGE_RANGES);
        assertThat(ArchivedLogFormat.decodeLog(ArchivedLogFormat.encode(log))).isEqualTo(log);
    }

    @Test
    void shouldAcceptAPageWhoseFirstRangesWereTrimmedMeanwhile() {
        List<ArchivedRange> folded = List.of(segment(0, 10), segment(10, 20), segment(20, 30));
        ArchivedRange page = ArchivedRange.page("page", folded, 10);
        ArchivedLog log = logOf(segment(0, 10), segment(10, 20), segment(20, 30), segment(30, 40))
                .from(15);

        ArchivedLog paged = log.with(2, List.of(page), 15);

        assertThat(paged.ranges()).containsExactly(page, segment(30, 40));
        assertThat(paged.retained(folded)).containsExactly(segment(10, 20), segment(20, 30));
    }
}

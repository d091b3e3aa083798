package io.flotilla.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.client.MirrorAdmin.Progress;
import io.flotilla.client.MirrorAdmin.Status;
import io.flotilla.client.MirrorAdmin.StoppedPartition;
import io.flotilla.client.MirrorAdmin.Topic;
import io.flotilla.client.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MirrorChecksTest {
    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    private static Progress progress(
            long lagSeconds, boolean catchingUp, int stoppedCount, StoppedPartition... stopped) {
        return new Progress(
                "kafka:9092",
                5_000,
                1_200,
                Duration.ofSeconds(lagSeconds),
                catchingUp,
                stoppedCount,
                List.of(stopped),
                Optional.empty());
    }

    private static Topic topic(String name, long unreportedSeconds, Progress progress) {
        return new Topic(name, "id", Duration.ofSeconds(unreportedSeconds), Optional.of(progress));
    }

    private static Topic unreported(String name, long seconds) {
        return new Topic(name, "id", Duration.ofSeconds(seconds), Optional.empty());
    }

    private static List<Finding> findings(Topic... topics) {
        return MirrorChecks.of(new Status(List.of(topics), List.of()), STUCK_AFTER);
    }

    @Test
    void shouldLeaveAloneTopicsThatFollowCatchUpOrAreNew() {
        assertThat(findings(
                        topic("following", 1, progress(59, false, 0)),
                        topic("first-copy", 1, progress(86_400, true, 0)),
                        unreported("new", 30)))
                .isEmpty();
    }

    @Test
    void shouldReportStoppedPartitionsWithTheirReasonsAndNotAsLag() {
        Progress stopped = progress(
                3_600, false, 3, new StoppedPartition(7, "the source was truncated"), new StoppedPartition(4, "a gap"));

        assertThat(findings(topic("orders", 1, stopped))).singleElement().satisfies(finding -> {
            assertThat(finding.cause()).isEqualTo(Cause.MIRROR_PARTITION_STOPPED);
            assertThat(finding.subject().partition()).contains(new TopicPartition("orders", 4));
            assertThat(finding.summary()).isEqualTo("The mirror has stopped copying 3 partitions of orders.");
            assertThat(finding.evidence())
                    .containsExactly(
                            "Partition 7: the source was truncated", "Partition 4: a gap", "Not listed: 1 partition.");
        });
    }

    @Test
    void shouldReportAStoppedPartitionWhoseNumberIsInvalid() {
        assertThat(findings(topic("orders", 1, progress(1, false, 1, new StoppedPartition(-1, "a reason")))))
                .map(Finding::cause)
                .containsExactly(Cause.MIRROR_PARTITION_STOPPED);
    }

    @Test
    void shouldReportAMirrorThatHasEndedOnceAndNotItsLastState() {
        assertThat(findings(unreported("audit", 31), topic("orders", 600, progress(2, false, 1))))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.cause()).isEqualTo(Cause.MIRROR_NOT_RUNNING);
                    assertThat(finding.summary()).isEqualTo("No mirror is running for topics audit, orders.");
                    assertThat(finding.evidence())
                            .containsExactly(
                                    "There has been no report about audit for 31s.",
                                    "There has been no report about orders for 10m. Its source is kafka:9092.");
                    assertThat(finding.remedy()).contains("flotilla mirror run");
                });
    }

    @Test
    void shouldReportTheLargestLagFirst() {
        assertThat(findings(topic("audit", 1, progress(60, false, 0)), topic("orders", 0, progress(300, false, 0))))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.cause()).isEqualTo(Cause.MIRROR_BEHIND);
                    assertThat(finding.evidence())
                            .containsExactly(
                                    "The lag of orders is 5m, and at least 1,200 offsets.",
                                    "The lag of audit is 1m1s, and at least 1,200 offsets.");
                });
    }

    @Test
    void shouldNotTakeALateReportForLagWithAShortLimit() {
        Status status = new Status(List.of(topic("orders", 20, progress(1, false, 0))), List.of());

        assertThat(MirrorChecks.of(status, Duration.ofSeconds(1))).isEmpty();
    }

    @Test
    void shouldListTenOfTenTimesAsManyProblems() {
        List<String> problems =
                IntStream.range(0, 100).mapToObj(number -> "problem " + number).toList();

        assertThat(MirrorChecks.of(new Status(List.of(), problems), STUCK_AFTER))
                .flatMap(Finding::evidence)
                .hasSize(11)
                .startsWith("It reports: problem 0")
                .endsWith("Not listed: 90 problems.");
    }
}

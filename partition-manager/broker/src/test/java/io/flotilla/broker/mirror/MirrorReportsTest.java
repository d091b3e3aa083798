package io.flotilla.broker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.mirror.MirrorReports.State;
import io.flotilla.broker.mirror.MirrorReports.Status;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.TopicConfig;
import io.flotilla.protocol.v1.MirrorProgress;
import io.flotilla.protocol.v1.ReportMirrorRequest;
import io.flotilla.protocol.v1.StoppedPartition;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MirrorReportsTest {
    private static final Map<String, String> MIRRORED = Map.of(TopicConfig.MIRROR_SOURCE.key(), "a".repeat(32));

    private final UUID ordersId = UUID.randomUUID();
    private List<Topic> topics = List.of(topic(ordersId, "orders", MIRRORED));
    private long nanos;
    private final MirrorReports reports =
            new MirrorReports(() -> MetadataImage.of("c", 5, 0, List.of(), topics), () -> nanos);

    private static Topic topic(UUID id, String name, Map<String, String> config) {
        return new Topic(id, name, 1, config, List.of(PartitionAssignment.leaderless(0, List.of(PeerId.of(1, "a")))));
    }

    private static MirrorProgress.Builder progress(String topic) {
        return MirrorProgress.newBuilder().setTopic(topic);
    }

    private void report(MirrorProgress.Builder progress) {
        reports.add(ReportMirrorRequest.newBuilder().addTopics(progress).build());
    }

    private void reportProblems(String mirrorId, List<String> problems) {
        reports.add(ReportMirrorRequest.newBuilder()
                .setMirrorId(mirrorId)
                .addAllProblems(problems)
                .build());
    }

    private void advance(Duration time) {
        nanos += time.toNanos();
    }

    private Status orders() {
        assertThat(reports.topics()).hasSize(1);
        return reports.topics().get(0);
    }

    @Test
    void shouldDeriveTheStateFromTheLastReportAndItsAge() {
        assertThat(orders().state()).isEqualTo(State.UNKNOWN);

        report(progress("orders").setCatchingUp(true));
        assertThat(orders().state()).isEqualTo(State.CATCHING_UP);

        report(progress("orders").setCatchingUp(true).setStoppedCount(1));
        assertThat(orders().state()).isEqualTo(State.STOPPED);

        report(progress("orders"));
        advance(Duration.ofSeconds(30));
        assertThat(orders().state()).isEqualTo(State.FOLLOWING);

        advance(Duration.ofMillis(1));
        assertThat(orders().state()).isEqualTo(State.NOT_RUNNING);
    }

    @Test
    void shouldLetTheLagGrowWhileNoReportArrives() {
        assertThat(orders().lag()).isEmpty();
        report(progress("orders")
                .setLag(com.google.protobuf.Duration.newBuilder().setSeconds(2)));

        advance(Duration.ofHours(1));

        assertThat(orders().lag()).contains(Duration.ofSeconds(3_602));
    }

    @Test
    void shouldCountTheTimeWithoutAReportBeforeAnyoneListsTheTopics() {
        reports.track();
        advance(Duration.ofSeconds(20));
        reports.track();
        advance(Duration.ofSeconds(20));

        assertThat(orders().unreportedFor()).isEqualTo(Duration.ofSeconds(40));
        assertThat(orders().state()).isEqualTo(State.NOT_RUNNING);
    }

    @Test
    void shouldListOnlyMirrorTopicsByName() {
        topics = List.of(
                topic(ordersId, "orders", MIRRORED),
                topic(UUID.randomUUID(), "local", Map.of()),
                topic(UUID.randomUUID(), "audit", MIRRORED));

        report(progress("local"));
        report(progress("missing"));

        assertThat(reports.topics()).map(status -> status.topic().name()).containsExactly("audit", "orders");
    }

    @Test
    void shouldForgetTheReportOfATopicThatIsPromotedOrRecreated() {
        report(progress("orders"));
        topics = List.of(topic(ordersId, "orders", Map.of()));
        reports.track();
        topics = List.of(topic(ordersId, "orders", MIRRORED));
        assertThat(orders().progress()).isEmpty();

        report(progress("orders"));
        topics = List.of(topic(UUID.randomUUID(), "orders", MIRRORED));
        assertThat(orders().progress()).isEmpty();
    }

    @Test
    void shouldReplaceTheProblemsOfAMirrorAndDropThemWhenItEnds() {
        reportProblems("first", List.of("fixed", "shared"));
        reportProblems("first", List.of("shared", "own"));
        advance(MirrorReports.PROBLEMS_KEPT);
        reportProblems("second", List.of("shared"));
        assertThat(reports.problems()).containsExactly("own", "shared");

        advance(Duration.ofMillis(1));
        assertThat(reports.problems()).containsExactly("shared");
    }

    @Test
    void shouldCutOffAReportThatIsTenTimesTooLarge() {
        String text = "x".repeat(10 * MirrorReports.TEXT_LENGTH_MAX);
        int stoppedCount = 10 * MirrorReports.STOPPED_MAX;

        report(progress("orders")
                .setSource(text)
                .setStoppedCount(stoppedCount)
                .addAllStoppedPartitions(IntStream.range(0, stoppedCount)
                        .mapToObj(partition -> StoppedPartition.newBuilder()
                                .setPartition(partition)
                                .setReason(text)
                                .build())
                        .toList()));
        reportProblems(
                text,
                IntStream.range(0, 10 * MirrorReports.PROBLEMS_MAX)
                        .mapToObj(number -> number + text)
                        .toList());

        MirrorProgress kept = orders().progress().orElseThrow();
        assertThat(kept.getSource()).hasSize(MirrorReports.TEXT_LENGTH_MAX);
        assertThat(kept.getStoppedCount()).isEqualTo(stoppedCount);
        assertThat(kept.getStoppedPartitionsList())
                .hasSize(MirrorReports.STOPPED_MAX)
                .allMatch(stopped -> stopped.getReason().length() == MirrorReports.TEXT_LENGTH_MAX);
        assertThat(reports.problems())
                .hasSize(MirrorReports.PROBLEMS_MAX)
                .allMatch(problem -> problem.length() == MirrorReports.TEXT_LENGTH_MAX);
    }

    @Test
    void shouldKeepTheProblemsOfTheLatestOfTenTimesTooManyMirrors() {
        List<String> mirrors = IntStream.range(0, 10 * MirrorReports.MIRRORS_MAX)
                .mapToObj("mirror-%04d"::formatted)
                .toList();

        mirrors.forEach(mirror -> reportProblems(mirror, List.of(mirror)));

        assertThat(reports.problems()).isEqualTo(mirrors.subList(9 * MirrorReports.MIRRORS_MAX, mirrors.size()));
    }

    @Test
    void shouldNotCutATextInsideACharacter() {
        String kept = "x".repeat(MirrorReports.TEXT_LENGTH_MAX - 1);

        reportProblems("mirror", List.of(kept + Character.toString(0x1F6A2)));

        assertThat(reports.problems()).containsExactly(kept);
    }

    @Test
    void shouldKeepNoNegativeCounts() {
        report(progress("orders").setSourceOffsets(-1).setLagOffsets(-2).setStoppedCount(-3));

        assertThat(orders().progress()).contains(progress("orders").build());
    }
}

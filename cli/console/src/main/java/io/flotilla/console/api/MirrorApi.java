package io.flotilla.console.api;

import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.MirrorAdmin.Progress;
import io.flotilla.client.MirrorAdmin.State;
import io.flotilla.console.http.Request;
import io.flotilla.console.login.Viewer;
import io.flotilla.console.login.Visibility;
import io.flotilla.console.monitor.Monitor;
import io.flotilla.console.monitor.Snapshot;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Mirror topics, and the problems that their mirrors report. Like the brokers, it shows problems only with Describe on the cluster. */
public final class MirrorApi {
    private static final List<State> WORST_FIRST =
            List.of(State.STOPPED, State.NOT_RUNNING, State.CATCHING_UP, State.UNKNOWN, State.FOLLOWING);

    private final Monitor monitor;

    /**
     * @param source empty without a report, like the lags
     * @param copiedFraction from 0 to 1; present only during the first copy
     * @param stopped the first of the {@code stoppedCount} partitions
     */
    record MirrorRow(
            String topic,
            State state,
            Duration unreportedFor,
            Optional<String> source,
            Optional<Long> lagRecords,
            Optional<Duration> lag,
            Optional<Double> copiedFraction,
            int stoppedCount,
            List<MirrorAdmin.StoppedPartition> stopped) {}

    /** @param problems the first of the {@code problemCount} problems */
    private record Mirrors(
            Listing<MirrorRow> topics, List<String> problems, int problemCount, Optional<Staleness> stale) {}

    /** What the navigation and the overview show. */
    private record Summary(int topics, int following, int problems) {}

    public MirrorApi(Monitor monitor) {
        this.monitor = monitor;
    }

    public Object list(Viewer viewer, Request request) {
        Snapshot snapshot = monitor.snapshot();
        Comparator<MirrorRow> byName = Comparator.comparing(MirrorRow::topic);
        Comparator<MirrorRow> byState = Comparator.comparingInt(row -> WORST_FIRST.indexOf(row.state()));
        List<String> problems = problems(snapshot, viewer.visibility());
        return new Mirrors(
                Listing.of(
                        topics(snapshot, viewer.visibility()).stream().map(MirrorApi::row),
                        request,
                        MirrorRow::topic,
                        byState.thenComparing(byName),
                        Map.of(
                                "name",
                                byName,
                                "records",
                                Comparator.comparingLong(row -> row.lagRecords().orElse(-1L)),
                                "lag",
                                Comparator.comparing(row -> row.lag().orElse(Duration.ZERO)))),
                problems.stream().limit(Listing.PAGE_ROWS).toList(),
                problems.size(),
                Staleness.of(snapshot.sample().mirrors(), snapshot));
    }

    public Object summary(Viewer viewer, Request request) {
        Snapshot snapshot = monitor.snapshot();
        List<MirrorAdmin.Topic> topics = topics(snapshot, viewer.visibility());
        return new Summary(
                topics.size(),
                (int) topics.stream()
                        .filter(topic -> topic.state() == State.FOLLOWING)
                        .count(),
                problems(snapshot, viewer.visibility()).size());
    }

    /** Returns a mirror topic if the last request for the mirrors succeeded. The caller checks that the viewer may describe it. */
    static Optional<MirrorRow> find(Snapshot snapshot, String name) {
        return snapshot.sample().mirrors().current().stream()
                .flatMap(status -> status.topics().stream())
                .filter(topic -> topic.name().equals(name))
                .findFirst()
                .map(MirrorApi::row);
    }

    /** Every page polls the summary, so a cluster without mirrors is not asked what the viewer may see. */
    private static List<MirrorAdmin.Topic> topics(Snapshot snapshot, Visibility visibility) {
        List<MirrorAdmin.Topic> all = snapshot.sample()
                .mirrors()
                .last()
                .map(MirrorAdmin.Status::topics)
                .orElse(List.of());
        if (all.isEmpty()) {
            return all;
        }
        Predicate<String> visible = visibility.topics();
        return all.stream().filter(topic -> visible.test(topic.name())).toList();
    }

    private static List<String> problems(Snapshot snapshot, Visibility visibility) {
        return snapshot.sample()
                .mirrors()
                .last()
                .map(MirrorAdmin.Status::problems)
                .filter(problems -> !problems.isEmpty() && visibility.cluster())
                .orElse(List.of());
    }

    private static MirrorRow row(MirrorAdmin.Topic topic) {
        Optional<Progress> progress = topic.progress();
        return new MirrorRow(
                topic.name(),
                topic.state(),
                topic.unreportedFor(),
                progress.map(Progress::source),
                progress.map(Progress::lagOffsets),
                topic.lag(),
                progress.filter(Progress::catchingUp).map(Progress::copiedFraction),
                progress.map(Progress::stoppedCount).orElse(0),
                progress.map(Progress::stopped).orElse(List.of()));
    }
}

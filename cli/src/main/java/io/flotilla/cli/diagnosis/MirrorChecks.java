package io.flotilla.cli.diagnosis;

import io.flotilla.cli.output.DurationFormat;
import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.MirrorAdmin.Progress;
import io.flotilla.client.MirrorAdmin.State;
import io.flotilla.client.MirrorAdmin.StoppedPartition;
import io.flotilla.client.MirrorAdmin.Topic;
import io.flotilla.client.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds mirror topics that do not follow their source. A mirror that ends or slows down affects all its topics, which is one finding. */
final class MirrorChecks {
    private static final int EVIDENCE_MAX = 10;
    private static final String STATUS = "flotilla mirror status";

    private MirrorChecks() {}

    static List<Finding> of(MirrorAdmin.Status status, Duration stuckAfter) {
        List<Finding> findings = new ArrayList<>();
        inState(status, State.STOPPED)
                .forEach(topic ->
                        findings.add(stopped(topic.name(), topic.progress().orElseThrow())));
        List<Topic> unreported = inState(status, State.NOT_RUNNING);
        if (!unreported.isEmpty()) {
            findings.add(notRunning(unreported));
        }
        // The lag includes the age of the report, so a lower limit would take a mirror that has just ended for a slow
        // one.
        Duration lagMax = Collections.max(List.of(stuckAfter, Topic.UNREPORTED_MAX));
        List<Topic> lagging = inState(status, State.FOLLOWING).stream()
                .filter(topic -> lagOf(topic).compareTo(lagMax) > 0)
                .sorted(Comparator.comparing(MirrorChecks::lagOf).reversed())
                .toList();
        if (!lagging.isEmpty()) {
            findings.add(lagging(lagging));
        }
        if (!status.problems().isEmpty()) {
            findings.add(problems(status.problems()));
        }
        return findings;
    }

    private static List<Topic> inState(MirrorAdmin.Status status, State state) {
        return status.topics().stream().filter(topic -> topic.state() == state).toList();
    }

    private static Duration lagOf(Topic topic) {
        return topic.lag().orElse(Duration.ZERO);
    }

    private static Finding stopped(String topic, Progress progress) {
        int first = progress.stopped().stream()
                .mapToInt(StoppedPartition::partition)
                .filter(partition -> partition >= 0)
                .min()
                .orElse(0);
        return new Finding(
                Cause.MIRROR_PARTITION_STOPPED,
                Subject.CLUSTER.in(new TopicPartition(topic, first)),
                "The mirror has stopped copying " + Phrases.count(progress.stoppedCount(), "partition") + " of " + topic
                        + ".",
                evidence(
                        progress.stopped(),
                        progress.stoppedCount(),
                        "partition",
                        stopped -> "Partition " + stopped.partition() + ": " + stopped.reason()),
                "Do what the reason says, before the source's retention deletes the records that are not copied yet.",
                STATUS);
    }

    private static Finding notRunning(List<Topic> topics) {
        return new Finding(
                Cause.MIRROR_NOT_RUNNING,
                Subject.CLUSTER,
                "No mirror is running for " + namesOf(topics) + ".",
                evidence(
                        topics,
                        topics.size(),
                        "topic",
                        topic -> "There has been no report about " + topic.name() + " for "
                                + DurationFormat.text(topic.unreportedFor()) + "."
                                + sourceOf(topic)
                                        .map(source -> " Its source is " + source + ".")
                                        .orElse("")),
                "Start `flotilla mirror run`. If it is running, check its log, and that it reaches every broker."
                        + " Promote or delete the topics that should no longer follow their source.",
                STATUS);
    }

    private static Optional<String> sourceOf(Topic topic) {
        return topic.progress().map(Progress::source);
    }

    private static Finding lagging(List<Topic> topics) {
        return new Finding(
                Cause.MIRROR_BEHIND,
                Subject.CLUSTER,
                "The mirror is behind its source in " + namesOf(topics) + ".",
                evidence(
                        topics,
                        topics.size(),
                        "topic",
                        topic -> "The lag of " + topic.name() + " is " + DurationFormat.text(lagOf(topic))
                                + ", and at least "
                                + Phrases.count(topic.progress().orElseThrow().lagOffsets(), "offset") + "."),
                "Check the mirror's log, the source, and the network between the clusters. A failover now would lose the records that are not copied yet.",
                STATUS);
    }

    private static Finding problems(List<String> problems) {
        return new Finding(
                Cause.MIRROR_PROBLEM,
                Subject.CLUSTER,
                "A mirror cannot copy everything from its source.",
                evidence(problems, problems.size(), "problem", problem -> "It reports: " + problem),
                "Correct what it reports. Until then, this cluster lacks that part of the source.",
                STATUS);
    }

    private static String namesOf(List<Topic> topics) {
        return (topics.size() == 1 ? "topic " : "topics ")
                + Phrases.some(topics.stream().map(Topic::name).toList());
    }

    /** Returns a line for each of the first items, and one that counts the rest of the {@code total}. */
    private static <T> List<String> evidence(List<T> items, int total, String noun, Function<T, String> line) {
        List<String> lines =
                new ArrayList<>(items.stream().limit(EVIDENCE_MAX).map(line).toList());
        if (total > lines.size()) {
            lines.add("Not listed: " + Phrases.count(total - lines.size(), noun) + ".");
        }
        return lines;
    }
}

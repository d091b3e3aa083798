package io.flotilla.mirror.copy;

import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.TopicPartition;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The state of all partitions at one moment.
 *
 * @param topics by name
 * @param obstacles why partitions are not copied at the moment, though they have not stopped
 * @param endOffsets the target's end offsets of the partitions that follow their source
 */
public record CopyStatus(
        Map<String, MirrorAdmin.Progress> topics, List<String> obstacles, Map<TopicPartition, Long> endOffsets) {
    private static final int STOPPED_LISTED_MAX = 10;
    private static final int OBSTACLES_MAX = 5;

    /** @param staleNanos see {@link PartitionProgress#lag} */
    static CopyStatus of(
            String source, Collection<PartitionCopy> partitions, boolean hasAllTopics, long nowNanos, long staleNanos) {
        Map<String, MirrorAdmin.Progress> topics = new TreeMap<>();
        partitions.stream()
                .collect(Collectors.groupingBy(copy -> copy.partition().topic()))
                .forEach((topic, copies) ->
                        topics.put(topic, progressOf(source, copies, hasAllTopics, nowNanos, staleNanos)));
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (PartitionCopy copy : partitions) {
            if (copy.stopReason().isEmpty()) {
                copy.progress().targetEnd().ifPresent(end -> ends.put(copy.partition(), end));
            }
        }
        List<String> obstacles = partitions.stream()
                .flatMap(
                        copy -> copy
                                .obstacle()
                                .map(reason -> "cannot copy " + copy.partition() + " at the moment: " + reason)
                                .stream())
                .limit(OBSTACLES_MAX)
                .toList();
        return new CopyStatus(topics, obstacles, ends);
    }

    private static MirrorAdmin.Progress progressOf(
            String source, List<PartitionCopy> copies, boolean hasAllTopics, long nowNanos, long staleNanos) {
        List<PartitionProgress> all =
                copies.stream().map(PartitionCopy::progress).toList();
        List<MirrorAdmin.StoppedPartition> stopped = copies.stream()
                .flatMap(copy -> copy
                        .stopReason()
                        .map(reason -> new MirrorAdmin.StoppedPartition(
                                copy.partition().partition(), reason))
                        .stream())
                .sorted(Comparator.comparingInt(MirrorAdmin.StoppedPartition::partition))
                .toList();
        List<Duration> tombstoneAges = all.stream()
                .flatMap(progress -> progress.tombstoneAgeMax(nowNanos).stream())
                .toList();
        return new MirrorAdmin.Progress(
                source,
                all.stream().mapToLong(PartitionProgress::sourceOffsets).sum(),
                all.stream().mapToLong(PartitionProgress::lagOffsets).sum(),
                Collections.max(all.stream()
                        .map(progress -> progress.lag(nowNanos, staleNanos))
                        .toList()),
                !hasAllTopics || !all.stream().allMatch(PartitionProgress::hasCaughtUp),
                stopped.size(),
                stopped.subList(0, Math.min(STOPPED_LISTED_MAX, stopped.size())),
                stopped.isEmpty() && tombstoneAges.size() == all.size()
                        ? Optional.of(Collections.max(tombstoneAges))
                        : Optional.empty());
    }
}

package io.flotilla.metadata.archive;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import lombok.With;

/**
 * The cluster's archive, which is everything that it writes under one id in the object store, and the archives that it reads.
 * Encoded form: {@code archive.proto}.
 *
 * @param id empty until the first backup
 * @param startMillis the cluster time at which the archive was started, in milliseconds since the epoch
 * @param round the latest round that has begun
 * @param newest the latest committed point
 * @param oldestRound earlier points have expired, except the one of {@code keptRound}
 * @param keptRound the latest complete point at the time of the last expiry, or 0
 * @param sources by their ids, the other archives whose objects partitions may refer to
 * @param restores by their ids, the topics that are being restored
 * @param origin the point from which the whole cluster was restored
 */
@With
public record ArchiveState(
        String id,
        long startMillis,
        long round,
        Optional<PointName> newest,
        Optional<PointName> newestComplete,
        long oldestRound,
        long keptRound,
        Map<String, Source> sources,
        Map<UUID, TopicRestore> restores,
        Optional<Origin> origin) {
    public static final ArchiveState NONE =
            new ArchiveState("", 0, 0, Optional.empty(), Optional.empty(), 0, 0, Map.of(), Map.of(), Optional.empty());

    /**
     * Another archive.
     *
     * @param url its store; empty if it is the one of {@code archive.url}
     * @param adopted whether its own cluster is gone, so that this one deletes the objects that it does not need
     */
    public record Source(String url, boolean adopted) {}

    /**
     * Where a topic's records come from.
     *
     * @param sourceTopic the id of the topic in that point
     */
    public record TopicRestore(String archive, PointName point, UUID sourceTopic) {}

    /** @param replayed whether all topics, groups, users and settings are in the metadata; until then no records are downloaded */
    public record Origin(String archive, PointName point, boolean replayed) {}

    public ArchiveState {
        sources = Collections.unmodifiableMap(new TreeMap<>(sources));
        restores = Collections.unmodifiableMap(new TreeMap<>(restores));
    }

    public boolean isStarted() {
        return !id.isEmpty();
    }

    public boolean isRestoring(UUID topicId) {
        return !restores.isEmpty() && restores.containsKey(topicId);
    }

    public boolean isReplaying() {
        return origin.filter(from -> !from.replayed()).isPresent();
    }

    /** Returns whether a point of this archive, if it was committed, still has all its objects. */
    public boolean isRetained(long pointRound) {
        return pointRound <= newest.map(PointName::round).orElse(0L)
                && (pointRound >= oldestRound || pointRound == keptRound);
    }
}

package io.flotilla.archive.sweep;

import io.flotilla.archive.StateSpace;
import io.flotilla.archive.format.ArchiveKeys;
import io.flotilla.archive.v1.PackExtent;
import io.flotilla.archive.v1.PartitionPoint;
import io.flotilla.metadata.archive.ArchiveCommand;
import io.flotilla.metadata.archive.ArchiveRules;
import io.flotilla.metadata.archive.ArchiveState;
import io.flotilla.metadata.archive.PointName;
import io.flotilla.raftlog.archive.ArchivedLog;
import io.flotilla.raftlog.archive.ArchivedRange;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A topic that is archived, trimmed, purged and restored under another name, concurrent with rounds of the backup and with sweeps.
 * Proposals and points may arrive late or never, and a sweep may delete long after it has marked. It uses the real {@link
 * ArchivedLog}, {@link ArchiveRules} and {@link SweepRules}.
 */
record SweepModel(Bug bug, int roundsMax, int uploadsMax) {
    enum Bug {
        NONE,
        PENDING_UPLOAD_DELETED,
        ROOTS_NOT_MARKED,
        RESTORED_TOPIC_UNKNOWN,
        RESTORE_DOES_NOT_HOLD_POINT,
        UNCOMMITTED_POINT_TRUSTED
    }

    private static final String ARCHIVE = "a";
    private static final ArchiveKeys KEYS = new ArchiveKeys(ARCHIVE);
    private static final PartitionId ORIGINAL = new PartitionId(new UUID(0, 1), 0);
    private static final PartitionId COPY = new PartitionId(new UUID(0, 2), 0);

    private record Log(ArchivedLog archive, long start) {}

    /** @param pack the round that uploaded it */
    private record Captured(Log log, long pack) {}

    private record Stored(PointName name, Map<PartitionId, Optional<Captured>> partitions) {}

    /** What a sweep has read before it lists. */
    private record Plan(Set<String> marks, Stored oldest, boolean segments) {}

    /**
     * @param topics those in the metadata
     * @param logs the state of the partitions that have replicas
     * @param objects the keys of the segments and packs in the store
     * @param proposals the uploaded segments whose entries can still be committed
     * @param unwritten the points whose upload has not arrived
     */
    private record State(
            ArchiveState metadata,
            Set<PartitionId> topics,
            Map<PartitionId, Log> logs,
            Set<String> objects,
            Set<ArchivedRange> proposals,
            int uploads,
            Set<Stored> unwritten,
            Set<Stored> points,
            Optional<Plan> plan) {
        Draft draft() {
            return new Draft(this);
        }
    }

    private static final class Draft {
        ArchiveState metadata;
        final Set<PartitionId> topics;
        final Map<PartitionId, Log> logs;
        final Set<String> objects;
        final Set<ArchivedRange> proposals;
        int uploads;
        final Set<Stored> unwritten;
        final Set<Stored> points;
        Optional<Plan> plan;

        Draft(State state) {
            metadata = state.metadata;
            topics = new HashSet<>(state.topics);
            logs = new HashMap<>(state.logs);
            objects = new HashSet<>(state.objects);
            proposals = new HashSet<>(state.proposals);
            uploads = state.uploads;
            unwritten = new HashSet<>(state.unwritten);
            points = new HashSet<>(state.points);
            plan = state.plan;
        }

        State done() {
            return new State(
                    metadata,
                    Set.copyOf(topics),
                    Map.copyOf(logs),
                    Set.copyOf(objects),
                    Set.copyOf(proposals),
                    uploads,
                    Set.copyOf(unwritten),
                    Set.copyOf(points),
                    plan);
        }

        void apply(ArchiveCommand command) {
            metadata = command.match(new ArchiveRules(metadata));
        }

        Optional<Stored> point(Optional<PointName> name) {
            return points.stream()
                    .filter(point -> name.equals(Optional.of(point.name)))
                    .findAny();
        }
    }

    StateSpace.Result explore() {
        State initial = new State(
                ArchiveState.NONE.withId(ARCHIVE),
                Set.of(ORIGINAL),
                Map.of(ORIGINAL, new Log(ArchivedLog.NONE, 0)),
                Set.of(),
                Set.of(),
                0,
                Set.of(),
                Set.of(),
                Optional.empty());
        return StateSpace.explore(
                initial, this::successors, state -> missing(state).or(() -> leftover(state)));
    }

    private void successors(State state, StateSpace.Steps<State> next) {
        BiConsumer<String, Consumer<Draft>> step = (action, change) -> {
            Draft draft = state.draft();
            change.accept(draft);
            next.add(action, draft.done());
        };
        original(state, step);
        copy(state, step);
        if (state.metadata.round() < roundsMax) {
            step.accept("complete round", draft -> round(draft, true));
            step.accept("partial round", draft -> round(draft, false));
        }
        for (Stored point : state.unwritten) {
            step.accept("point " + point.name.round() + " arrives", draft -> write(draft, point));
            if (point.name.round() == state.metadata.round()) {
                step.accept("commit point " + point.name.round(), draft -> commit(draft, point));
            }
        }
        if (state.plan.isPresent()) {
            step.accept("delete", this::delete);
        } else if (state.metadata.newest().isPresent()) {
            for (long round = Math.max(1, state.metadata.oldestRound()); round <= state.metadata.round(); round++) {
                long before = round;
                step.accept("expire before " + before + " and mark", draft -> mark(draft, before));
            }
        }
    }

    private void original(State state, BiConsumer<String, Consumer<Draft>> step) {
        Log log = state.logs.get(ORIGINAL);
        if (log == null) {
            return;
        }
        if (state.uploads < uploadsMax) {
            step.accept("upload", draft -> upload(draft, log));
        }
        for (ArchivedRange range : state.proposals) {
            step.accept("commit " + range.key(), draft -> {
                long version =
                        ArchiveKeys.parseSegment(range.key()).orElseThrow().version();
                draft.logs.put(ORIGINAL, new Log(log.archive.with(version, List.of(range), log.start), log.start));
                draft.proposals.remove(range);
            });
        }
        if (log.start == 0) {
            step.accept("trim", draft -> draft.logs.put(ORIGINAL, new Log(log.archive.from(1), 1)));
        }
        step.accept("purge", draft -> {
            draft.topics.remove(ORIGINAL);
            draft.logs.remove(ORIGINAL);
            draft.proposals.clear();
        });
    }

    private static void upload(Draft draft, Log log) {
        long base = Math.max(log.start, log.archive.endOffset());
        var key = new ArchiveKeys.SegmentKey(ORIGINAL, base + 1, 0, log.archive.version() + 1, draft.metadata.round());
        ArchivedRange range =
                new ArchivedRange(KEYS.segment(key, base, draft.uploads++), 0, base, base + 1, 1, 1, 0, 0);
        draft.objects.add(range.key());
        draft.proposals.add(range);
    }

    private void copy(State state, BiConsumer<String, Consumer<Draft>> step) {
        ArchiveState.TopicRestore restore = state.metadata.restores().get(COPY.topicId());
        if (restore != null) {
            step.accept("download the copy", draft -> {
                draft.logs.put(
                        COPY,
                        sourceOf(draft.point(Optional.of(restore.point())).orElseThrow())
                                .orElseThrow()
                                .log);
                draft.apply(new ArchiveCommand.FinishRestores(List.of(COPY.topicId())));
            });
        }
        for (Stored point : state.topics.contains(COPY) ? List.<Stored>of() : retained(state)) {
            if (sourceOf(point)
                    .filter(source -> !source.log.archive.ranges().isEmpty())
                    .isPresent()) {
                step.accept("restore from " + point.name.round(), draft -> {
                    var from = new ArchiveState.TopicRestore(ARCHIVE, point.name, ORIGINAL.topicId());
                    draft.metadata = new ArchiveRules(draft.metadata).restoring(COPY.topicId(), from);
                    draft.topics.add(COPY);
                });
            }
        }
    }

    private static Optional<Captured> sourceOf(Stored point) {
        return point.partitions.getOrDefault(ORIGINAL, Optional.empty());
    }

    private static Stored round(Draft draft, boolean complete) {
        long round = draft.metadata.round() + 1;
        draft.apply(new ArchiveCommand.BeginRound(round));
        Map<PartitionId, Optional<Captured>> previous =
                draft.point(draft.metadata.newest()).map(Stored::partitions).orElse(Map.of());
        Map<PartitionId, Optional<Captured>> partitions = new HashMap<>();
        for (PartitionId id : draft.topics) {
            Optional<Captured> before = previous.getOrDefault(id, Optional.empty());
            Log log = draft.logs.get(id);
            if (complete && log != null && !before.map(Captured::log).equals(Optional.of(log))) {
                draft.objects.add(packOf(round));
                partitions.put(id, Optional.of(new Captured(log, round)));
            } else {
                partitions.put(id, before);
            }
        }
        boolean root = partitions.getOrDefault(COPY, Optional.empty()).isPresent()
                && previous.getOrDefault(COPY, Optional.empty()).isEmpty();
        var name = new PointName(
                round, draft.metadata.newest().map(PointName::round).orElse(0L), 0, 0, complete, root);
        Stored point = new Stored(name, Map.copyOf(partitions));
        draft.unwritten.add(point);
        return point;
    }

    private static String packOf(long round) {
        return KEYS.pack(round, 100 + round);
    }

    private static void write(Draft draft, Stored point) {
        draft.unwritten.remove(point);
        draft.points.add(point);
    }

    private static void commit(Draft draft, Stored point) {
        write(draft, point);
        draft.apply(new ArchiveCommand.CommitPoint(ARCHIVE, point.name));
    }

    private void mark(Draft draft, long beforeRound) {
        Map<UUID, ArchiveState.TopicRestore> restores = draft.metadata.restores();
        draft.metadata =
                bug == Bug.RESTORE_DOES_NOT_HOLD_POINT ? draft.metadata.withRestores(Map.of()) : draft.metadata;
        draft.apply(new ArchiveCommand.ExpirePoints(ARCHIVE, beforeRound));
        ArchiveState state = draft.metadata.withRestores(restores);
        draft.metadata = state;
        List<PointName> listed = draft.points.stream()
                .map(Stored::name)
                .sorted(Comparator.comparingLong(PointName::round))
                .toList();
        List<PointName> retained = bug == Bug.UNCOMMITTED_POINT_TRUSTED
                ? listed.stream()
                        .filter(point -> state.isRetained(point.round()))
                        .toList()
                : SweepRules.retained(listed, state);
        draft.points.removeIf(
                point -> point.name.round() <= state.newest().orElseThrow().round() && !retained.contains(point.name));
        PointName oldest = SweepRules.oldest(retained, state).orElseThrow();
        Set<String> marks = SweepRules.roots(retained, oldest).stream()
                .filter(root -> bug != Bug.ROOTS_NOT_MARKED || root.round() <= oldest.round())
                .flatMap(root -> objectsOf(draft.point(Optional.of(root)).orElseThrow()))
                .collect(Collectors.toSet());
        boolean unknown = draft.topics.contains(COPY)
                && SweepRules.hasUnknownReferences(
                        1, entryOf(draft.point(state.newest()).orElseThrow(), COPY));
        draft.plan = Optional.of(new Plan(
                marks, draft.point(Optional.of(oldest)).orElseThrow(), !unknown || bug == Bug.RESTORED_TOPIC_UNKNOWN));
    }

    private void delete(Draft draft) {
        Plan plan = draft.plan.orElseThrow();
        draft.objects.removeIf(key -> !plan.marks.contains(key)
                && ArchiveKeys.parseSegment(key)
                        .map(segment -> plan.segments && isDead(segment, plan.oldest))
                        .orElseGet(() ->
                                SweepRules.isDead(ArchiveKeys.roundOfPack(key).orElseThrow(), plan.oldest.name)));
        draft.plan = Optional.empty();
    }

    private boolean isDead(ArchiveKeys.SegmentKey key, Stored oldest) {
        return bug == Bug.PENDING_UPLOAD_DELETED
                ? key.round() < oldest.name.round()
                : SweepRules.isDead(key, true, oldest.name, entryOf(oldest, key.partition()));
    }

    private static Optional<PartitionPoint> entryOf(Stored point, PartitionId id) {
        return Optional.ofNullable(point.partitions.get(id))
                .map(captured -> captured.map(found -> PartitionPoint.newBuilder()
                                .setCapture(PackExtent.getDefaultInstance())
                                .setIncarnation(id.equals(COPY) ? 1 : 0)
                                .setArchiveVersion(found.log.archive.version())
                                .setLogStartOffset(found.log.start)
                                .build())
                        .orElse(PartitionPoint.getDefaultInstance()));
    }

    private static Stream<String> objectsOf(Stored point) {
        return point.partitions.values().stream()
                .flatMap(Optional::stream)
                .flatMap(captured -> Stream.concat(Stream.of(packOf(captured.pack)), objectsOf(captured.log)));
    }

    private static Stream<String> objectsOf(Log log) {
        return log.archive.ranges().stream().map(ArchivedRange::key);
    }

    private static List<Stored> retained(State state) {
        List<PointName> names =
                SweepRules.retained(state.points.stream().map(Stored::name).toList(), state.metadata);
        return state.points.stream().filter(point -> names.contains(point.name)).toList();
    }

    private static Stream<String> needed(State state) {
        return Stream.concat(
                state.logs.values().stream().flatMap(SweepModel::objectsOf),
                retained(state).stream().flatMap(SweepModel::objectsOf));
    }

    private static Optional<String> missing(State state) {
        boolean restoreLost = state.metadata.restores().values().stream()
                .anyMatch(restore -> retained(state).stream().noneMatch(point -> point.name.equals(restore.point())));
        return restoreLost
                ? Optional.of("a restore has lost its point")
                : needed(state)
                        .filter(key -> !state.objects.contains(key))
                        .findAny()
                        .map(key -> "a needed object is gone: " + key);
    }

    /** With no more failures, the store ends with only what is needed. An upload that failed is repeated first. */
    private Optional<String> leftover(State state) {
        if (bug != Bug.NONE
                || state.plan.isPresent()
                || !state.metadata.restores().isEmpty()) {
            return Optional.empty();
        }
        Draft draft = state.draft();
        Log log = draft.logs.get(ORIGINAL);
        if (log != null) {
            draft.proposals.clear();
            upload(draft, log);
            draft.logs.put(
                    ORIGINAL,
                    new Log(
                            log.archive.with(log.archive.version() + 1, List.copyOf(draft.proposals), log.start),
                            log.start));
        }
        commit(draft, round(draft, true));
        mark(draft, draft.metadata.round());
        delete(draft);
        Set<String> needed = needed(draft.done()).collect(Collectors.toSet());
        return draft.objects.stream()
                .filter(key -> !needed.contains(key))
                .findAny()
                .map(key -> "an object stays for good: " + key);
    }
}

package io.flotilla.metadata.archive;

import io.flotilla.metadata.archive.ArchiveState.Origin;
import io.flotilla.metadata.archive.ArchiveState.Source;
import io.flotilla.metadata.archive.ArchiveState.TopicRestore;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Returns the state after a command, or throws {@link Refused} with the code CONFLICT. */
public final class ArchiveRules implements ArchiveCommand.Cases<ArchiveState> {
    private final ArchiveState before;

    public ArchiveRules(ArchiveState before) {
        this.before = before;
    }

    @Override
    public ArchiveState start(ArchiveCommand.Start command) {
        requireArchive(command.previousId());
        Map<String, Source> sources = new HashMap<>(before.sources());
        if (before.isStarted()) {
            sources.put(before.id(), new Source("", false));
        }
        return new ArchiveState(
                command.id(),
                command.atMillis(),
                before.round(),
                Optional.empty(),
                Optional.empty(),
                0,
                0,
                sources,
                before.restores(),
                before.origin());
    }

    @Override
    public ArchiveState beginRound(ArchiveCommand.BeginRound command) {
        if (!before.isStarted() || command.round() != before.round() + 1) {
            throw conflict("round " + command.round() + " of the backup does not follow round " + before.round());
        }
        return before.withRound(command.round());
    }

    @Override
    public ArchiveState commitPoint(ArchiveCommand.CommitPoint command) {
        PointName point = command.point();
        requireArchive(command.archive());
        if (point.round() != before.round()) {
            throw conflict("round " + before.round() + " of the backup has replaced round " + point.round());
        }
        ArchiveState after = before.withNewest(Optional.of(point));
        return point.complete() ? after.withNewestComplete(Optional.of(point)) : after;
    }

    @Override
    public ArchiveState expirePoints(ArchiveCommand.ExpirePoints command) {
        requireArchive(command.archive());
        long oldest = Math.max(
                before.oldestRound(),
                Math.min(
                        command.beforeRound(),
                        before.newest().map(PointName::round).orElse(0L)));
        boolean inUse = before.restores().values().stream()
                .anyMatch(restore ->
                        restore.archive().equals(before.id()) && restore.point().round() < oldest);
        return inUse
                ? before
                : before.withOldestRound(oldest)
                        .withKeptRound(
                                before.newestComplete().map(PointName::round).orElse(0L));
    }

    @Override
    public ArchiveState beginRestore(ArchiveCommand.BeginRestore command) {
        if (command.archive().equals(before.id())) {
            throw conflict("archive " + command.archive() + " is this cluster's own; restore it onto a new cluster");
        }
        Origin origin = before.origin().orElse(new Origin(command.archive(), command.point(), false));
        if (!origin.archive().equals(command.archive()) || !origin.point().equals(command.point())) {
            throw conflict(
                    "this cluster was restored from point " + origin.point().round() + " of archive " + origin.archive()
                            + "; restore another point onto a new cluster");
        }
        Map<String, Source> sources = new HashMap<>(before.sources());
        command.sourceUrls().forEach((id, url) -> {
            Source known = sources.get(id);
            if (known != null || before.origin().isEmpty()) {
                sources.put(id, new Source(url, known != null && known.adopted()));
            }
        });
        return before.withOrigin(Optional.of(origin)).withSources(sources);
    }

    /** Returns the state in which a topic is being restored. */
    public ArchiveState restoring(UUID topicId, TopicRestore restore) {
        boolean available = restore.archive().equals(before.id())
                ? before.isRetained(restore.point().round())
                : before.origin().equals(Optional.of(new Origin(restore.archive(), restore.point(), false)));
        if (!available) {
            throw conflict("point " + restore.point().round() + " of archive " + restore.archive()
                    + " is not available; choose one that 'flotilla backup list' shows now");
        }
        Map<UUID, TopicRestore> restores = new HashMap<>(before.restores());
        restores.put(topicId, restore);
        return before.withRestores(restores);
    }

    @Override
    public ArchiveState endReplay(ArchiveCommand.EndReplay command) {
        return before.withOrigin(before.origin().map(from -> new Origin(from.archive(), from.point(), true)));
    }

    @Override
    public ArchiveState finishRestores(ArchiveCommand.FinishRestores command) {
        Map<UUID, TopicRestore> restores = new HashMap<>(before.restores());
        command.topicIds().forEach(restores::remove);
        return before.withRestores(restores);
    }

    @Override
    public ArchiveState adopt(ArchiveCommand.Adopt command) {
        Source source = before.sources().get(command.archive());
        if (source == null) {
            throw conflict("archive '" + command.archive() + "' is not one of this cluster's sources, which are "
                    + before.sources().keySet() + "; name one of them");
        }
        if (!before.isStarted() || before.isReplaying() || !before.restores().isEmpty()) {
            throw conflict("archive " + command.archive() + " is still the only backup of some topics; set archive.url,"
                    + " and wait for the restore to end");
        }
        Map<String, Source> sources = new HashMap<>(before.sources());
        sources.put(command.archive(), new Source(source.url(), true));
        return before.withSources(sources);
    }

    @Override
    public ArchiveState forgetSource(ArchiveCommand.ForgetSource command) {
        Map<String, Source> sources = new HashMap<>(before.sources());
        sources.remove(command.archive());
        return before.withSources(sources);
    }

    private void requireArchive(String id) {
        if (!id.equals(before.id())) {
            throw conflict("the cluster's archive is '" + before.id() + "', not '" + id + "'");
        }
    }

    private static Refused conflict(String message) {
        return new Refused(ErrorCode.CONFLICT, message);
    }
}

package io.flotilla.metadata.archive;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A replicated command that changes the {@link ArchiveState}. Encoded form: {@code archive.proto}. */
public sealed interface ArchiveCommand {
    <R> R match(Cases<R> cases);

    /** One method per command; a command left out does not compile. */
    interface Cases<R> {
        R start(Start command);

        R beginRound(BeginRound command);

        R commitPoint(CommitPoint command);

        R expirePoints(ExpirePoints command);

        R beginRestore(BeginRestore command);

        R endReplay(EndReplay command);

        R finishRestores(FinishRestores command);

        R adopt(Adopt command);

        R forgetSource(ForgetSource command);
    }

    /**
     * Starts an archive whose identity is in the store. The previous one becomes a source.
     *
     * @param previousId the current id, which is empty at first
     */
    record Start(String previousId, String id, long atMillis) implements ArchiveCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.start(this);
        }
    }

    /** Begins the next round, whose point has the metadata as of this entry. Only one proposal of a round is accepted. */
    record BeginRound(long round) implements ArchiveCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.beginRound(this);
        }
    }

    /** Makes an uploaded point the newest one, unless another round has begun. */
    record CommitPoint(String archive, PointName point) implements ArchiveCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.commitPoint(this);
        }
    }

    /** Expires the points before a round, except the newest complete one. It has no effect while one of them is being restored. */
    record ExpirePoints(String archive, long beforeRound) implements ArchiveCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.expirePoints(this);
        }
    }

    /**
     * Begins to restore a cluster without topics. A repetition only updates the sources.
     *
     * @param sourceUrls the stores of that archive and of its own sources, by their ids
     * @param nextProducerId the one in the point
     */
    record BeginRestore(String archive, PointName point, Map<String, String> sourceUrls, long nextProducerId)
            implements ArchiveCommand {
        public BeginRestore {
            sourceUrls = Map.copyOf(sourceUrls);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.beginRestore(this);
        }
    }

    /** Records that the metadata of the cluster's origin has been replayed. */
    record EndReplay() implements ArchiveCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.endReplay(this);
        }
    }

    /** Opens restored topics for appends, or ends the restores of deleted ones. */
    record FinishRestores(List<UUID> topicIds) implements ArchiveCommand {
        public FinishRestores {
            topicIds = List.copyOf(topicIds);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.finishRestores(this);
        }
    }

    /** See {@link ArchiveState.Source#adopted}. */
    record Adopt(String archive) implements ArchiveCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.adopt(this);
        }
    }

    /** Removes an adopted source that has no objects left. */
    record ForgetSource(String archive) implements ArchiveCommand {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.forgetSource(this);
        }
    }
}

package io.flotilla.raftlog.raft.ratis.storage;

import io.flotilla.raftlog.raft.LogPosition;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Presents a checkpoint to Ratis as a snapshot without files. It is immutable, because Ratis reads it for every
 * AppendEntries and RequestVote.
 */
public record CheckpointSnapshotInfo(TermIndex termIndex) implements SnapshotInfo {
    public static CheckpointSnapshotInfo at(LogPosition position) {
        return new CheckpointSnapshotInfo(TermIndex.valueOf(position.term(), position.index()));
    }

    @Override
    public TermIndex getTermIndex() {
        return termIndex;
    }

    @Override
    public List<FileInfo> getFiles() {
        return List.of();
    }
}

package io.flotilla.raftlog.raft.ratis.shared;

import io.flotilla.raftlog.raft.ratis.files.OwnFiles;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.jspecify.annotations.Nullable;

/**
 * The location of one entry of a member's log: on the heap until it is durable and applied, in the shared log, and
 * finally perhaps in the member's own files.
 *
 * <p>Threading: the member's lock guards the disk locations; any thread may drop a durable entry from the heap.
 */
final class Slot {
    final long term;
    final long index;
    final LogEntryBodyCase kind;
    final int bytes;

    volatile @Nullable LogEntryProto onHeap;

    @Nullable
    SharedFile shared;

    int sharedPosition;
    OwnFiles.@Nullable Location own;

    Slot(LogEntryProto entry) {
        this.term = entry.getTerm();
        this.index = entry.getIndex();
        this.kind = entry.getLogEntryBodyCase();
        this.bytes = entry.getSerializedSize();
    }
}

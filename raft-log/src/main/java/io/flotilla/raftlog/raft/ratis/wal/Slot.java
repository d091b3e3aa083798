package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.raft.ratis.wal.WalRecord.Kind;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/**
 * The location of one durable entry. An entry that moves gets a new slot.
 *
 * <p>Threading: thread-safe.
 */
final class Slot {
    private static final long NOWHERE = -1;

    final long term;
    final Kind kind;
    final long position;
    final int bytes;
    final int crc;

    /** The payload, if it is a pointer. */
    final @Nullable LogEntryProto pointer;

    /** The entry, from its write until it is applied or evicted. */
    volatile @Nullable LogEntryProto cached;

    /** Whether a read has failed. The error may have been temporary, so the entry is still copied if it can be. */
    volatile boolean unreadable;

    Slot(WalRecord record, long position, @Nullable LogEntryProto pointer) {
        this(record.term(), record.kind(), position, record.bytes(), record.crc(), pointer);
    }

    private Slot(long term, Kind kind, long position, int bytes, int crc, @Nullable LogEntryProto pointer) {
        this.term = term;
        this.kind = kind;
        this.position = position;
        this.bytes = bytes;
        this.crc = crc;
        this.pointer = pointer;
    }

    /** Returns the slot of an entry of which only the term is known. */
    static Slot lost(long term) {
        Slot slot = new Slot(term, Kind.PROPOSAL, NOWHERE, 0, 0, null);
        slot.unreadable = true;
        return slot;
    }

    boolean isLost() {
        return position == NOWHERE;
    }

    boolean isBefore(long limit) {
        return !isLost() && position < limit;
    }
}

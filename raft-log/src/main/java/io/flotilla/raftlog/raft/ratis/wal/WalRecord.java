package io.flotilla.raftlog.raft.ratis.wal;

import java.io.IOException;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * One change of one member's durable state. Its components are stored in this order, in the encodings of Protocol
 * Buffers: the first four always, the next three for an entry, and the hard state for the actions that have one.
 *
 * @param member a number that no other member of this log has ever had
 * @param bytes the size of the entry's payload, which follows the round's summaries
 * @param crc the CRC-32C of the payload
 */
record WalRecord(
        Action action,
        int member,
        long term,
        long index,
        Kind kind,
        int bytes,
        int crc,
        @Nullable HardState state) {
    private static final int FIXED_BYTES_MAX = 1 + 5 + 10 + 10 + 1 + 5 + 4;

    /** Stored as its ordinal. */
    enum Action {
        /** Creates a member whose log follows the position, in place of any other member of its group. */
        CREATE,
        /** Replaces the hard state. */
        STATE,
        REMOVE,
        APPEND,
        /** Gives an entry a new location, if the log still has it. */
        COPY,
        /** Removes the entries from the index on. */
        TRUNCATE,
        /** Removes the entries up to a snapshot's position, and all later ones unless the log has that position. */
        SKIP,
        COMMIT;

        boolean hasPayload() {
            return this == APPEND || this == COPY;
        }
    }

    /** The content of a payload, which is always an entry as Ratis encodes it. Stored as its ordinal. */
    enum Kind {
        PROPOSAL,
        /** A proposal whose data is replaced by its sideloader's pointer. */
        POINTER,
        CONFIGURATION
    }

    static WalRecord of(Action action, int member, long term, long index, @Nullable HardState state) {
        return new WalRecord(action, member, term, index, Kind.CONFIGURATION, 0, 0, state);
    }

    WalRecord withCrc(int payloadCrc) {
        return new WalRecord(action, member, term, index, kind, bytes, payloadCrc, state);
    }

    /** Returns an upper bound of the stored size, without the payload. */
    int bytesMax() {
        return FIXED_BYTES_MAX + (state == null ? 0 : state.bytesMax());
    }

    @SuppressWarnings("EnumOrdinal") // constants are only ever added at the end
    void writeTo(CodedOutputStream out) throws IOException {
        out.writeInt32NoTag(action.ordinal());
        out.writeInt32NoTag(member);
        out.writeInt64NoTag(term);
        out.writeSInt64NoTag(index);
        if (action.hasPayload()) {
            out.writeInt32NoTag(kind.ordinal());
            out.writeInt32NoTag(bytes);
            out.writeFixed32NoTag(crc);
        }
        if (state != null) {
            state.writeTo(out);
        }
    }

    @SuppressWarnings("EnumOrdinal")
    static WalRecord readFrom(CodedInputStream in) throws IOException {
        Action action = Action.values()[in.readInt32()];
        int member = in.readInt32();
        long term = in.readInt64();
        long index = in.readSInt64();
        if (action.hasPayload()) {
            Kind kind = Kind.values()[in.readInt32()];
            return new WalRecord(action, member, term, index, kind, in.readInt32(), in.readFixed32(), null);
        }
        return of(
                action,
                member,
                term,
                index,
                action == Action.CREATE || action == Action.STATE ? HardState.readFrom(in) : null);
    }
}

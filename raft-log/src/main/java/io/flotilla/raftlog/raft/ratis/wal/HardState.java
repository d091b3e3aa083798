package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * A member's persistent state apart from its entries (Raft dissertation, §3.8). It is stored in the order of its
 * components, in the encodings of Protocol Buffers.
 *
 * @param votedFor empty if the member has not voted in this term
 * @param configuration the entry of the latest committed configuration, or an earlier one with the same peers; the default instance if there is none
 */
public record HardState(GroupId group, long term, String votedFor, LogEntryProto configuration, Set<Mark> marks) {
    /** A reason why the member does not simply open at startup. Each is stored as the bit of its ordinal. */
    public enum Mark {
        /** It is rejoining as a learner, and it is unknown whether the leader already counts it as a voter. */
        REJOINING,
        /** Its state machine is about to be deleted. */
        REMOVING,
        /** Its state machine was missing, so it never opens again. */
        QUARANTINED
    }

    public HardState {
        marks = Set.copyOf(marks);
    }

    /** Returns the state of a member that knows no term and no peers. */
    public static HardState initial(GroupId group) {
        return new HardState(group, 0, "", LogEntryProto.getDefaultInstance(), Set.of());
    }

    public HardState withVote(long newTerm, String candidate) {
        return new HardState(group, newTerm, candidate, configuration, marks);
    }

    public HardState withConfiguration(LogEntryProto entry) {
        return new HardState(group, term, votedFor, EntryCopies.of(entry), marks);
    }

    public HardState with(Mark mark, boolean set) {
        Set<Mark> changed = EnumSet.noneOf(Mark.class);
        changed.addAll(marks);
        if (set) {
            changed.add(mark);
        } else {
            changed.remove(mark);
        }
        return new HardState(group, term, votedFor, configuration, changed);
    }

    public boolean has(Mark mark) {
        return marks.contains(mark);
    }

    @SuppressWarnings("EnumOrdinal") // marks are only ever added at the end
    void writeTo(CodedOutputStream out) throws IOException {
        out.writeFixed64NoTag(group.value().getMostSignificantBits());
        out.writeFixed64NoTag(group.value().getLeastSignificantBits());
        out.writeInt64NoTag(term);
        out.writeStringNoTag(votedFor);
        out.writeMessageNoTag(configuration);
        out.writeInt32NoTag(marks.stream().mapToInt(mark -> 1 << mark.ordinal()).sum());
    }

    @SuppressWarnings("EnumOrdinal")
    static HardState readFrom(CodedInputStream in) throws IOException {
        GroupId group = new GroupId(new UUID(in.readFixed64(), in.readFixed64()));
        long term = in.readInt64();
        String votedFor = in.readString();
        LogEntryProto configuration = LogEntryProto.parseFrom(in.readByteArray());
        int bits = in.readInt32();
        Set<Mark> marks = EnumSet.allOf(Mark.class);
        marks.removeIf(mark -> (bits & (1 << mark.ordinal())) == 0);
        return new HardState(group, term, votedFor, configuration, marks);
    }

    /** Returns an upper bound of the stored size. */
    int bytesMax() {
        return 48 + 3 * votedFor.length() + configuration.getSerializedSize();
    }
}

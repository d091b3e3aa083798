package io.flotilla.raftlog.raft.ratis.history;

import io.flotilla.raftlog.raft.LogPosition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * What a leader reports of its log to one follower. It is a field of the request's header that Ratis and earlier releases
 * ignore, and consists of the components in their order, as big-endian numbers of 64 bits.
 *
 * @param applied the leader's last applied entry
 * @param matchIndex the last entry that the follower has acknowledged to this leader, negative for none
 * @param ranges some of the terms in the leader's log
 */
record HistorySummary(LogPosition applied, long matchIndex, List<TermRange> ranges) {
    private static final int FIELD = 1000;
    private static final int FIXED_BYTES = 3 * Long.BYTES;
    private static final int RANGE_BYTES = 4 * Long.BYTES;

    RaftRpcRequestProto addTo(RaftRpcRequestProto header) {
        ByteBuffer bytes = ByteBuffer.allocate(FIXED_BYTES + ranges.size() * RANGE_BYTES);
        bytes.putLong(applied.term()).putLong(applied.index()).putLong(matchIndex);
        for (TermRange range : ranges) {
            bytes.putLong(range.term())
                    .putLong(range.firstIndex())
                    .putLong(range.lastIndex())
                    .putLong(range.proposer());
        }
        UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(bytes.flip()))
                .build();
        return header.toBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(FIELD, field).build())
                .build();
    }

    static Optional<HistorySummary> in(RaftRpcRequestProto header) {
        List<ByteString> values = header.getUnknownFields().getField(FIELD).getLengthDelimitedList();
        if (values.isEmpty()) {
            return Optional.empty();
        }
        ByteBuffer bytes = values.get(0).asReadOnlyByteBuffer();
        LogPosition applied = new LogPosition(bytes.getLong(), bytes.getLong());
        long matchIndex = bytes.getLong();
        List<TermRange> ranges = new ArrayList<>();
        while (bytes.hasRemaining()) {
            ranges.add(new TermRange(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong()));
        }
        return Optional.of(new HistorySummary(applied, matchIndex, ranges));
    }
}

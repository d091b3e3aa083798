package io.flotilla.raftlog.raft.ratis.wal;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.raft.GroupId;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.junit.jupiter.api.Test;

/** What the log keeps of a received entry does not change with its frame, so it does not refer to it. */
class EntryCopiesTest {
    private final byte[] frame = new byte[1 << 20];
    private final ByteString slice = UnsafeByteOperations.unsafeWrap(frame, 0, 1);

    @Test
    void shouldNotKeepTheFrameOfASideloadedEntry() {
        LogEntryProto received = LogEntryProto.newBuilder()
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setClientId(slice))
                .build();
        Write write = new Write(null, WalRecord.Action.COPY, 1, received);

        write.pointTo(received);
        frame[0] = 1;

        assertThat(requireNonNull(write.pointer())
                        .getStateMachineLogEntry()
                        .getClientId()
                        .toByteArray())
                .containsExactly(0);
    }

    @Test
    void shouldNotKeepTheFrameOfAConfiguration() {
        LogEntryProto received = LogEntryProto.newBuilder()
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(RaftPeerProto.newBuilder().setId(slice)))
                .build();

        HardState state = HardState.initial(new GroupId(new UUID(1, 1))).withConfiguration(received);
        frame[0] = 1;

        assertThat(state.configuration()
                        .getConfigurationEntry()
                        .getPeers(0)
                        .getId()
                        .toByteArray())
                .containsExactly(0);
    }
}

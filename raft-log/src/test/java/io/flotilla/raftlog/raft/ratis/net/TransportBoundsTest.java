package io.flotilla.raftlog.raft.ratis.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

/** Offers each queue and table of the wire ten times what it holds. */
class TransportBoundsTest {
    @Test
    void shouldRefuseMessagesPastTheLimitWhileItConnects() {
        PeerLane lane = new PeerLane(() -> {}, Long.MAX_VALUE);
        Message vote =
                Message.of(MessageType.VOTE_REPLY, new UUID(1, 1), 1, RequestVoteReplyProto.getDefaultInstance());

        assertThat(IntStream.range(0, 40_960).filter(number -> lane.send(vote)).count())
                .isEqualTo(4_096);
    }

    @Test
    void shouldRefuseNewPeersPastTheLimitAndStillTakeKnownOnes() throws IOException {
        try (RecordingWire end = RecordingWire.start(RaftPeerId.valueOf("0-self"), "realm", null)) {
            IntConsumer connect = number -> end.wire()
                    .ready(Connection.accepted(end.wire()), RaftPeerId.valueOf(number + "-peer"), Lane.URGENT);

            IntStream.rangeClosed(1, 10_240).forEach(connect);
            connect.accept(1);

            assertThat(end.connected()).hasSize(1_024 + 1);
            assertThat(end.refusals().count(RejectionCounter.Reason.OVERLOADED)).isEqualTo(9 * 1_024);
        }
    }
}

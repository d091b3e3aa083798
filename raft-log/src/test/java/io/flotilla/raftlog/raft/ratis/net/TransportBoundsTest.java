package io.flotilla.raftlog.raft.ratis.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(ints = {100, FrameWriter.BUFFER_BYTES_MAX + 1})
    void shouldRefuseFramesPastTheQueuedBytesUntilTheSocketHasTakenThem(int entryBytes) {
        RaftPeerId self = RaftPeerId.valueOf("0-self");
        Connection connection = Connection.dialed(
                new CountingContext(self, "realm", 1 << 20),
                new Hello("realm", self, RaftPeerId.valueOf("1-peer"), Lane.BULK));
        ChannelHandler fullSocket = new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext context) {}
        };
        EmbeddedChannel channel = new EmbeddedChannel(fullSocket, connection);
        Message append = FrameCorpus.append(new Random(1), entryBytes);
        long bytesMax = 8L * MessageCodec.frameBytes(append);

        for (int round = 0; round < 3; round++) {
            int accepted = 0;
            for (int offered = 0; offered < 80; offered++) {
                accepted += connection.offer(append, bytesMax) ? 1 : 0;
                channel.runPendingTasks();
            }

            assertThat(accepted).isEqualTo(8);
            channel.pipeline().context(fullSocket).flush();
        }
        channel.finishAndReleaseAll();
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

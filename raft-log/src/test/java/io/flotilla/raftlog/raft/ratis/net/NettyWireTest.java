package io.flotilla.raftlog.raft.ratis.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.protocol.dial.HostLookup;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real connections on the loopback address. */
class NettyWireTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final UUID GROUP = new UUID(4, 4);
    private static final RaftPeerId ONE = RaftPeerId.valueOf("1-a");
    private static final RaftPeerId TWO = RaftPeerId.valueOf("2-b");

    private final List<AutoCloseable> open = new ArrayList<>();

    private RecordingWire end(RaftPeerId self, String realm) throws IOException {
        RecordingWire end = RecordingWire.start(self, realm, null);
        open.add(end);
        return end;
    }

    /** For tests in which a slow machine must not look like a silent peer. */
    private RecordingWire patientEnd(RaftPeerId self) throws IOException {
        RecordingWire end = RecordingWire.start(self, "realm", PATIENCE, null);
        open.add(end);
        return end;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable closeable : open) {
            closeable.close();
        }
    }

    private static Message vote(long call) {
        return Message.of(
                MessageType.VOTE_REPLY,
                GROUP,
                call,
                RequestVoteReplyProto.newBuilder().setTerm(call).build());
    }

    @Test
    void shouldCarryMessagesBothWaysOverOneConnection() throws IOException {
        RecordingWire one = end(ONE, "realm");
        RecordingWire two = end(TWO, "realm");
        one.wire().addPeer(TWO, two.address());

        for (int call = 1; call <= 100; call++) {
            assertThat(one.wire().send(TWO, vote(call))).isTrue();
        }
        await().atMost(PATIENCE).until(() -> two.received().size() == 100);
        assertThat(two.wire().send(ONE, vote(7)))
                .as("over the connection it was asked on")
                .isTrue();
        await().atMost(PATIENCE).until(() -> one.received().size() == 1);

        assertThat(two.received()).extracting(Message::call).isSorted();
        assertThat(one.connected()).containsExactly(Lane.URGENT);
        assertThat(two.connected()).containsExactly(Lane.URGENT);
    }

    @Test
    void shouldRefuseAnotherRealm() throws IOException {
        RecordingWire one = end(ONE, "theirs");
        RecordingWire two = end(TWO, "ours");
        one.wire().addPeer(TWO, two.address());

        assertThat(one.wire().send(TWO, vote(1))).isTrue();

        await().atMost(PATIENCE).until(() -> two.refusals().count(RejectionCounter.Reason.OTHER_REALM) > 0);
        await().atMost(PATIENCE).until(() -> one.lost().contains(Lane.URGENT));
        assertThat(two.received()).isEmpty();
    }

    @Test
    void shouldRefuseToBeTakenForAnother() throws IOException {
        RecordingWire one = end(ONE, "realm");
        RecordingWire two = end(TWO, "realm");
        RaftPeerId gone = RaftPeerId.valueOf("3-c");
        one.wire().addPeer(gone, two.address());

        assertThat(one.wire().send(gone, vote(1))).isTrue();

        await().atMost(PATIENCE).until(() -> two.refusals().count(RejectionCounter.Reason.OTHER_TARGET) > 0);
        assertThat(two.received()).isEmpty();
    }

    @Test
    void shouldSkipAndCountWhatIsNotAdmitted() throws IOException {
        RecordingWire one = end(ONE, "realm");
        RecordingWire two = end(TWO, "realm");
        one.wire().addPeer(TWO, two.address());
        two.admit(false);

        assertThat(one.wire().send(TWO, vote(1))).isTrue();
        await().atMost(PATIENCE).until(() -> two.refusals().count(RejectionCounter.Reason.UNKNOWN_PEER) == 1);
        two.admit(true);
        assertThat(one.wire().send(TWO, vote(2))).isTrue();

        await().atMost(PATIENCE).until(() -> two.received().size() == 1);
        assertThat(two.received().get(0).call()).isEqualTo(2);
    }

    @Test
    void shouldSendNothingToAPeerItDoesNotKnow() throws IOException {
        RecordingWire one = end(ONE, "realm");

        await().atMost(PATIENCE).until(() -> !one.wire().send(TWO, vote(1)));
    }

    /** What strangers send ends their own connection and no other. */
    @Test
    void shouldServeOthersWhileOneSendsNonsense() throws IOException {
        RecordingWire one = patientEnd(ONE);
        RecordingWire two = patientEnd(TWO);
        one.wire().addPeer(TWO, two.address());
        Random random = new Random(3);
        long sent = 0;

        for (int run = 0; run < 200; run++) {
            try (Socket stranger = new Socket(InetAddress.getLoopbackAddress(), two.port())) {
                stranger.getOutputStream().write(nonsense(random, run));
                stranger.getOutputStream().flush();
                if (run % 10 == 0) {
                    assertThat(one.wire().send(TWO, vote(++sent))).isTrue();
                }
            }
        }

        long expected = sent;
        await().atMost(PATIENCE).until(() -> two.received().size() == expected);
        await().atMost(PATIENCE).until(() -> two.refusals().count(RejectionCounter.Reason.MALFORMED) > 50);
        assertThat(one.lost()).isEmpty();
    }

    /** Noise, or a proper greeting and then noise, or frames of a length that is never sent. */
    private static byte[] nonsense(Random random, int run) {
        ByteBuf bytes = Unpooled.buffer();
        if (run % 3 > 0) {
            byte[] hello = new Hello("realm", RaftPeerId.valueOf("9-z"), TWO, Lane.URGENT).encoded();
            FrameHeader.control(FrameHeader.Control.HELLO, hello).write(bytes);
            bytes.writeBytes(hello);
        }
        if (run % 3 == 2) {
            new FrameHeader(MessageType.VOTE.code(), Integer.MAX_VALUE, GROUP, 1, 0).write(bytes);
        } else {
            byte[] noise = new byte[64 + random.nextInt(200)];
            random.nextBytes(noise);
            bytes.writeBytes(noise);
        }
        byte[] all = new byte[bytes.readableBytes()];
        bytes.readBytes(all);
        return all;
    }

    @Test
    void shouldGiveUpAPeerThatTakesTheConnectionAndSaysNothing() throws IOException {
        RecordingWire one = end(ONE, "realm");
        ServerSocket mute = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        open.add(mute);
        one.wire().addPeer(TWO, "127.0.0.1:" + mute.getLocalPort());

        assertThat(one.wire().send(TWO, vote(1))).isTrue();

        await().atMost(PATIENCE).until(() -> one.lost().contains(Lane.URGENT));
    }

    @Test
    void shouldKeepAnIdleConnection() throws IOException {
        RecordingWire one = end(ONE, "realm");
        RecordingWire two = end(TWO, "realm");
        one.wire().addPeer(TWO, two.address());
        assertThat(one.wire().send(TWO, vote(1))).isTrue();
        await().atMost(PATIENCE).until(() -> two.received().size() == 1);

        await().pollDelay(RecordingWire.SILENCE_MAX.multipliedBy(3))
                .atMost(PATIENCE)
                .until(() -> true);

        assertThat(one.lost()).isEmpty();
        assertThat(two.lost()).isEmpty();
    }

    @Test
    void shouldConnectAgainToAPeerThatWasAway() throws IOException {
        RecordingWire one = end(ONE, "realm");
        int port;
        try (ServerSocket free = new ServerSocket()) {
            free.setReuseAddress(true);
            free.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            port = free.getLocalPort();
        }
        one.wire().addPeer(TWO, "127.0.0.1:" + port);
        assertThat(one.wire().send(TWO, vote(1))).isTrue();
        await().atMost(PATIENCE).until(() -> one.lost().contains(Lane.URGENT));

        RecordingWire two = end(TWO, "realm");
        one.wire().addPeer(TWO, two.address());

        await().atMost(PATIENCE)
                .until(() -> one.wire().send(TWO, vote(2)) && !two.received().isEmpty());
    }

    @Test
    void shouldTryEveryAddressOfAPeersName() throws IOException {
        InetAddress dead = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
        HostLookup lookup = host -> new InetAddress[] {dead, InetAddress.getLoopbackAddress()};
        RecordingWire one = RecordingWire.start(ONE, "realm", PATIENCE, null, lookup);
        open.add(one);
        RecordingWire two = patientEnd(TWO);
        one.wire().addPeer(TWO, "two:" + two.port());

        assertThat(one.wire().send(TWO, vote(1))).isTrue();

        await().atMost(PATIENCE).until(() -> two.received().size() == 1);
        assertThat(one.lost()).isEmpty();
    }

    /** Such as a client that was given the wrong port of a broker: gRPC takes this for no answer of a gRPC server. */
    @ParameterizedTest
    @ValueSource(strings = {"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "GET /metrics HTTP/1.1\r\nHost: broker\r\n\r\n"})
    void shouldTellThoseWhoSpeakHttpWhichPortTheyNeed(String request) throws IOException {
        RecordingWire two = end(TWO, "realm");

        try (Socket caller = new Socket(InetAddress.getLoopbackAddress(), two.port())) {
            caller.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            String answer = new String(caller.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);

            assertThat(answer).startsWith("HTTP/1.1 400 ").contains("GRPC port", "9094");
        }
        assertThat(two.refusals().count(RejectionCounter.Reason.MALFORMED)).isOne();
    }

    @Test
    void shouldRefuseMessagesBeforeItIsConnected() {
        Connection never = Connection.dialed(new UnusedWireContext(), new Hello("r", ONE, TWO, Lane.URGENT));

        assertThat(never.offer(vote(1), 1 << 20)).isFalse();
    }

    @Test
    void shouldCarryFramesThatSpanSeveralBuffers() throws IOException {
        RecordingWire one = patientEnd(ONE);
        RecordingWire two = patientEnd(TWO);
        one.wire().addPeer(TWO, two.address());
        Random random = new Random(1);
        List<Message> sent = IntStream.range(0, 20)
                .mapToObj(call -> FrameCorpus.append(random, call % 2 == 0 ? 1 << 20 : 100))
                .toList();

        sent.forEach(message -> assertThat(one.wire().send(TWO, message)).isTrue());

        await().atMost(PATIENCE).until(() -> two.received().size() == sent.size());
        assertThat(two.received().equals(sent)).isTrue();
    }

    @Test
    void shouldReportALossAndConnectAgainIfAFrameCannotBeEncoded() throws IOException {
        RecordingWire one = patientEnd(ONE);
        RecordingWire two = patientEnd(TWO);
        one.wire().addPeer(TWO, two.address());
        MessageLite withoutMemory = (MessageLite) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {MessageLite.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getSerializedSize")) {
                        return 1;
                    }
                    throw new OutOfMemoryError("no direct memory");
                });

        assertThat(one.wire().send(TWO, Message.of(MessageType.VOTE_REPLY, GROUP, 1, withoutMemory)))
                .isTrue();

        await().atMost(PATIENCE).until(() -> one.lost().contains(Lane.URGENT));
        await().atMost(PATIENCE)
                .until(() -> one.wire().send(TWO, vote(2)) && !two.received().isEmpty());
        assertThat(two.received()).containsOnly(vote(2));
    }
}

package io.flotilla.broker.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.kafka.codec.Api;
import io.flotilla.broker.produce.ByteBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameDecoderTest {
    private static final int FRAME_BYTES_MAX = 100_000;
    private static final int BUDGET = 1000;

    private final ByteBudget budget = new ByteBudget(BUDGET);
    private final FrameDecoder gate =
            new FrameDecoder(budget, new Overdraft(), FRAME_BYTES_MAX, new ReadingClock(System::nanoTime));
    private final EmbeddedChannel channel = new EmbeddedChannel(gate);

    private static ByteBuf frame(int size) {
        ByteBuf frame = Unpooled.buffer().writeInt(size);
        for (int i = 0; i < size; i++) {
            frame.writeByte(i < Short.BYTES ? 0 : size + i); // an append
        }
        return frame;
    }

    private static byte[] contentOf(Frame frame) {
        ByteBuffer bytes = frame.bytes().duplicate();
        byte[] content = new byte[bytes.remaining()];
        bytes.get(content);
        return content;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void framesSurviveAnyCut(long seed) {
        Random random = new Random(seed);
        ByteBuf all = Unpooled.buffer();
        List<byte[]> sent = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            ByteBuf frame = frame(8 + random.nextInt(random.nextBoolean() ? 20 : 50_000));
            byte[] content = new byte[frame.readableBytes() - Integer.BYTES];
            frame.getBytes(Integer.BYTES, content);
            sent.add(content);
            all.writeBytes(frame);
        }

        List<byte[]> received = new ArrayList<>();
        while (all.isReadable()) {
            int part = Math.min(all.readableBytes(), 1 + random.nextInt(random.nextBoolean() ? 5 : 60_000));
            channel.writeInbound(all.readBytes(part));
            for (Frame frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
                received.add(contentOf(frame));
                frame.release();
                channel.runPendingTasks(); // which may let the next one through
            }
        }

        assertThat(received).as("seed %d", seed).containsExactlyElementsOf(sent);
        assertThat(budget.bytesTaken()).isZero();
    }

    @Test
    void shouldReadNoMoreWhileTheBrokerHasNoMemoryAndGoOnWhenItHas() {
        channel.writeInbound(frame(BUDGET));
        channel.writeInbound(frame(10));

        Frame first = channel.readInbound();
        assertThat(channel.<Frame>readInbound()).isNull();
        assertThat(channel.config().isAutoRead()).isFalse();

        first.release();
        channel.runPendingTasks();

        assertThat(contentOf(channel.readInbound())).hasSize(10);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void shouldGiveBackWhatAHalfSentFrameTook() {
        channel.writeInbound(frame(500).slice(0, 100));
        assertThat(budget.bytesTaken()).isEqualTo(500);

        assertThat(channel.close().isSuccess()).isTrue();

        assertThat(budget.bytesTaken()).isZero();
    }

    @Test
    void shouldHaveMemoryForWhatCameAndNotForWhatWasAnnounced() {
        channel.writeInbound(frame(FRAME_BYTES_MAX).slice(0, 100));

        assertThat(budget.bytesTaken()).isLessThan(FRAME_BYTES_MAX / 5);
    }

    /** Together they need ten times the memory that there is, and each has a part of it. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void requestsDoNotWaitForEachOthersMemoryForEver(long seed) {
        Random random = new Random(seed);
        ByteBudget small = new ByteBudget(FRAME_BYTES_MAX);
        Overdraft overdraft = new Overdraft();
        List<EmbeddedChannel> clients = new ArrayList<>();
        List<ByteBuf> unsent = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            clients.add(new EmbeddedChannel(
                    new FrameDecoder(small, overdraft, FRAME_BYTES_MAX, new ReadingClock(System::nanoTime))));
            unsent.add(frame(FRAME_BYTES_MAX));
        }
        Deque<Frame> answering = new ArrayDeque<>();
        int answered = 0;
        long mostTaken = 0;
        for (int step = 0; answered < clients.size(); step++) {
            assertThat(step).as("steps of seed %d", seed).isLessThan(10_000);
            int client = random.nextInt(clients.size());
            EmbeddedChannel connection = clients.get(client);
            ByteBuf rest = unsent.get(client);
            if (connection.config().isAutoRead() && rest.isReadable()) {
                connection.writeInbound(
                        rest.readRetainedSlice(Math.min(rest.readableBytes(), 1 + random.nextInt(20_000))));
            }
            Frame whole = connection.readInbound();
            if (whole != null) {
                answering.add(whole);
            }
            mostTaken = Math.max(mostTaken, small.bytesTaken());
            if (random.nextInt(10) == 0 && !answering.isEmpty()) {
                answering.remove().release();
                answered++;
            }
            clients.forEach(EmbeddedChannel::runPendingTasks);
        }

        assertThat(small.bytesTaken()).as("seed %d", seed).isZero();
        assertThat(mostTaken).as("seed %d", seed).isLessThan(3L * FRAME_BYTES_MAX);
    }

    @Test
    void shouldCloseAConnectionThatStandsStillWhileOthersWaitForItsMemory() {
        channel.writeInbound(frame(BUDGET).slice(0, 100));
        assertThat(budget.isExhausted()).isTrue();

        passAMinute();

        assertThat(channel.isOpen()).isFalse();
        assertThat(budget.bytesTaken()).isZero();
    }

    @Test
    void shouldWaitForAStandingConnectionWhileThereIsMemory() {
        channel.writeInbound(frame(500).slice(0, 100));

        passAMinute();

        assertThat(channel.isOpen()).isTrue();
    }

    private void passAMinute() {
        channel.advanceTimeBy(1, TimeUnit.MINUTES);
        channel.runScheduledPendingTasks();
        channel.runPendingTasks();
    }

    @Test
    void shouldLetReadersAskWhileAppendsHaveAllTheMemory() {
        channel.writeInbound(frame(BUDGET));
        ByteBuf fetch =
                Unpooled.buffer().writeInt(20).writeShort(Api.FETCH.key()).writeZero(18);

        channel.writeInbound(fetch);

        assertThat(channel.<Frame>readInbound().bytes().remaining()).isEqualTo(BUDGET);
        assertThat(channel.<Frame>readInbound().bytes().remaining()).isEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, -1, FRAME_BYTES_MAX + 1, 0x16030100, 0x47455420, Integer.MAX_VALUE, Integer.MIN_VALUE})
    void shouldCloseAtOnceWhatIsNoRequest(int length) {
        channel.writeInbound(Unpooled.buffer().writeInt(length).writeLong(0));

        assertThat(channel.isOpen()).isFalse();
        assertThat(budget.bytesTaken()).isZero();
    }
}

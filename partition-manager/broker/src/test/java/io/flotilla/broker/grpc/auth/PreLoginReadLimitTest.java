package io.flotilla.broker.grpc.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PreLoginReadLimitTest {
    private final PreLoginReadLimit preLoginReadLimit = new PreLoginReadLimit();
    private final EmbeddedChannel channel = new EmbeddedChannel(preLoginReadLimit);

    private void arrive(int bytes) {
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[bytes]));
    }

    private void letTimePass() {
        channel.advanceTimeBy(1, TimeUnit.MINUTES);
        channel.runPendingTasks();
    }

    @Test
    void shouldReadNoMoreOfAStrangerAndCloseItsConnection() {
        arrive(PreLoginReadLimit.BYTES_MAX);
        assertThat(channel.config().isAutoRead()).isTrue();

        arrive(1);
        assertThat(channel.config().isAutoRead()).isFalse();

        letTimePass();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void shouldStopReadingAClientThatSendsTenTimesTheLimitBeforeALogin() {
        int chunkBytes = 1 << 10;
        AtomicBoolean readRequested = new AtomicBoolean();
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void read(ChannelHandlerContext context) {
                readRequested.set(true);
            }
        });

        for (int sent = 0; sent < 10 * PreLoginReadLimit.BYTES_MAX; sent += chunkBytes) {
            channel.read(); // as TLS and HTTP/2 do
            if (readRequested.get()) {
                arrive(chunkBytes);
                readRequested.set(false);
            }
        }
        letTimePass();

        assertThat(channel.inboundMessages()).hasSize(PreLoginReadLimit.BYTES_MAX / chunkBytes + 1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void shouldReadOnAfterALogin() {
        arrive(PreLoginReadLimit.BYTES_MAX + 1);

        preLoginReadLimit.lift();
        letTimePass();

        assertThat(channel.isOpen()).isTrue();
        assertThat(channel.config().isAutoRead()).isTrue();
    }
}

package io.flotilla.raftlog.raft.ratis.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.dial.HostLookup;
import io.flotilla.raftlog.background.DaemonThreads;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Offers the dialer ten times the connection attempts that it accepts while its threads are blocked. */
class DialerTest {
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @AfterEach
    void release() {
        released.complete(true);
    }

    @Test
    @SuppressWarnings("NullAway") // no name resolves, so no event loop is used
    void shouldFailConnectionAttemptsPastTheQueueAtOnceAndTryTheOthers() throws InterruptedException {
        int accepted = 2 + 1_024;
        AtomicInteger lookups = new AtomicInteger();
        CountDownLatch pending = new CountDownLatch(10 * accepted);
        HostLookup blocked = host -> {
            released.join();
            lookups.incrementAndGet();
            throw new UnknownHostException(host);
        };
        Dialer dialer = new Dialer(null, blocked, DaemonThreads.named("test"));

        try {
            for (int attempt = 0; attempt < 10 * accepted; attempt++) {
                dialer.dial("peer.invalid:1", ChannelInboundHandlerAdapter::new, pending::countDown);
            }
            long waiting = pending.getCount();
            release();

            assertThat(waiting).isEqualTo(accepted);
            assertThat(pending.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(lookups).hasValue(accepted);
        } finally {
            dialer.close(5);
        }
    }
}

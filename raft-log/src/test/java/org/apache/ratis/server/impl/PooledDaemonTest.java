package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.impl.LeaderElection.ServerInterface;
import org.junit.jupiter.api.Test;

class PooledDaemonTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private record Uncaught(ThreadGroup group, Throwable failure) {}

    private final CompletableFuture<Uncaught> uncaught = new CompletableFuture<>();
    private final CompletableFuture<Thread> ranOn = new CompletableFuture<>();
    private final ThreadGroup member = new ThreadGroup("member") {
        @Override
        public void uncaughtException(Thread thread, Throwable failure) {
            uncaught.complete(new Uncaught(thread.getThreadGroup(), failure));
        }
    };

    /** Returns a member whose election fails at its first step. */
    private ServerInterface failingWith(Error failure) {
        return (ServerInterface) Proxy.newProxyInstance(
                ServerInterface.class.getClassLoader(),
                new Class<?>[] {ServerInterface.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getMemberId" -> RaftGroupMemberId.valueOf(RaftPeerId.valueOf("a"), RaftGroupId.randomId());
                    case "getThreadGroup" -> member;
                    case "isPreVoteEnabled" -> true;
                    default -> {
                        ranOn.complete(Thread.currentThread());
                        throw failure;
                    }
                });
    }

    @Test
    void shouldRunAnElectionOnThePoolAndReportItsFailureToTheMember() {
        Error failure = new OutOfMemoryError("injected");

        LeaderElection.newInstance(failingWith(failure), false).start();

        assertThat(uncaught).succeedsWithin(TIMEOUT).isEqualTo(new Uncaught(member, failure));
        assertThat(ranOn.join().getName()).startsWith("raft-elections-");
    }

    @Test
    void shouldRunAnotherTaskOnItsOwnThread() {
        Thread daemon = PooledDaemon.newBuilder()
                .setName("appender")
                .setRunnable(() -> ranOn.complete(Thread.currentThread()))
                .build();

        daemon.start();

        assertThat(ranOn).succeedsWithin(TIMEOUT).isSameAs(daemon);
    }
}

package io.flotilla.raftlog.raft.ratis.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.raftlog.raft.GroupId;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadIndexBarrierTest {
    private static final GroupId GROUP = new GroupId(new UUID(5, 1));
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final ScheduledExecutorService threads = Executors.newSingleThreadScheduledExecutor();
    private final ReadIndexBarrier barrier =
            new ReadIndexBarrier(GROUP, new ReadIndexTracker(), threads, threads, PATIENCE);

    /** The method of the leader that finds no memory, once. */
    private final AtomicReference<String> failing = new AtomicReference<>("");

    @AfterEach
    void close() {
        threads.shutdownNow();
    }

    /** The first is called as a round begins, the other at the look for answers. */
    @ParameterizedTest
    @ValueSource(strings = {"getMemberId", "getInfo"})
    void shouldGoOnAfterAMomentWithoutMemory(String method) {
        RaftServer.Division leader = leaderThatStepsDown();
        failing.set(method);

        assertThat(barrier.confirm(leader))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        LogException.class, error -> assertThat(error.code()).isEqualTo(ErrorCode.LEADER_NOT_READY));

        assertThat(barrier.confirm(leader)).succeedsWithin(PATIENCE);
    }

    private RaftServer.Division leaderThatStepsDown() {
        RaftPeerId self = RaftPeerId.valueOf("1-d1");
        RaftPeer other = RaftPeer.newBuilder().setId("2-d2").build();
        RaftConfiguration peers =
                fake(RaftConfiguration.class, name -> name.equals("getPreviousPeers") ? List.of() : List.of(other));
        DivisionInfo info = fake(DivisionInfo.class, name -> false);
        return fake(RaftServer.Division.class, name -> {
            if (name.equals(failing.get())) {
                failing.set("");
                throw new InternalError("no memory"); // JUnit gives up at an OutOfMemoryError
            }
            return switch (name) {
                case "getId" -> self;
                case "getMemberId" -> RaftGroupMemberId.valueOf(self, RaftGroupId.valueOf(GROUP.value()));
                case "getInfo" -> info;
                default -> peers;
            };
        });
    }

    private static <T> T fake(Class<T> type, Function<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.apply(method.getName())));
    }
}

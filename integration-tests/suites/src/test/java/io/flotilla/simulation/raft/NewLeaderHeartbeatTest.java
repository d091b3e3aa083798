package io.flotilla.simulation.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.RatisHost;
import io.flotilla.raftlog.raft.ratis.net.Inbox;
import io.flotilla.raftlog.raft.ratis.net.Lane;
import io.flotilla.raftlog.raft.ratis.net.Message;
import io.flotilla.raftlog.raft.ratis.net.MessageType;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import io.flotilla.simulation.network.Router;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real follower on Flotilla's transport, with the test acting as its leaders. */
class NewLeaderHeartbeatTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final GroupId GROUP = new GroupId(new UUID(1, 1));
    private static final RaftPeerId FOLLOWER = raftId(1);
    private static final RaftPeerId LEADER = raftId(2);

    private static RaftPeerId raftId(int node) {
        return RaftPeerId.valueOf(SimulatedCluster.peerId(node).value());
    }

    @Test
    void shouldNotCommitTheFirstEntryOfAnEarlierLeader(@TempDir Path directory) throws IOException {
        Replies replies = new Replies();
        RecordingStateMachine recordingStateMachine =
                new RecordingStateMachine(new DurableEntries(), List::of, RecordingStateMachine.Witness.NONE);
        RaftSettings settings = RaftSettings.in(directory)
                .withElections(new RaftSettings.Elections(LONG, LONG.multipliedBy(2), LONG, LONG.multipliedBy(2)));
        try (Router router = new Router(1);
                RatisHost follower =
                        router.open(settings, SimulatedCluster.peerId(1), id -> Optional.of(recordingStateMachine));
                Wire leader = router.wire(LEADER)) {
            leader.addPeer(FOLLOWER, "127.0.0.1:1");
            leader.start(replies);
            follower.start();
            follower.create(
                    GROUP,
                    IntStream.rangeClosed(1, SimulatedCluster.NODES)
                            .mapToObj(node -> new Peer(SimulatedCluster.peerId(node), "127.0.0.1", node))
                            .toList());
            AppendEntriesRequestProto first =
                    request(1, -1).toBuilder().addEntries(firstEntry()).build();
            assertThat(leader.send(FOLLOWER, Message.of(MessageType.APPEND, GROUP.value(), 1, first)))
                    .isTrue();
            await().atMost(PATIENCE).until(() -> replies.all.size() == 1);

            await().atMost(PATIENCE).until(() -> {
                leader.send(FOLLOWER, Message.multiGroup(MessageType.HEARTBEATS, 2, List.of(request(2, 4))));
                return replies.all.size() > 1;
            });

            assertThat(replies.all)
                    .extracting(AppendEntriesReplyProto::getFollowerCommit)
                    .containsOnly(-1L);
        }
    }

    private static AppendEntriesRequestProto request(long term, long commit) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(LEADER.toByteString())
                        .setReplyId(FOLLOWER.toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                .setId(RaftGroupId.valueOf(GROUP.value()).toByteString())))
                .setLeaderTerm(term)
                .setLeaderCommit(commit)
                .build();
    }

    private static LogEntryProto firstEntry() {
        return LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(0)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(RaftPeerProto.newBuilder()
                                .setId(FOLLOWER.toByteString())
                                .setAddress("127.0.0.1:1"))
                        .addPeers(RaftPeerProto.newBuilder()
                                .setId(LEADER.toByteString())
                                .setAddress("127.0.0.1:2")))
                .build();
    }

    private static final class Replies implements Inbox {
        private final List<AppendEntriesReplyProto> all = new CopyOnWriteArrayList<>();

        @Override
        public void received(RaftPeerId from, Message message) {
            for (MessageLite part : message.parts()) {
                if (part instanceof AppendEntriesReplyProto reply) {
                    all.add(reply);
                }
            }
        }

        @Override
        public boolean admits(RaftPeerId from, Message.Envelope envelope) {
            return true;
        }

        @Override
        public void connected(RaftPeerId peer, Lane lane) {}

        @Override
        public void lost(RaftPeerId peer, Lane lane) {}
    }
}

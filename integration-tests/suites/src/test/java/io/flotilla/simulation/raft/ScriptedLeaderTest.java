package io.flotilla.simulation.raft;

import static io.flotilla.simulation.raft.SimulatedCluster.NODES;
import static io.flotilla.simulation.raft.SimulatedCluster.others;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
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
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real follower on Flotilla's transport, with the test acting as its leaders. */
class ScriptedLeaderTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final GroupId GROUP = new GroupId(new UUID(1, 1));
    private static final RaftPeerId FOLLOWER = Network.raftId(1);
    private static final RaftPeerId LEADER = Network.raftId(2);

    private final Replies replies = new Replies();
    private final RecordingStateMachine other = newStateMachine(List.of());
    private final RecordingStateMachine state = newStateMachine(List.of(other));
    private final Router router = new Router(1);
    private final Wire leader = router.wire(LEADER);
    private RatisHost follower;

    private static RecordingStateMachine newStateMachine(List<RecordingStateMachine> others) {
        return new RecordingStateMachine(new DurableEntries(), () -> others, RecordingStateMachine.Witness.NONE);
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        RaftSettings settings = RaftSettings.in(directory)
                .withElections(new RaftSettings.Elections(LONG, LONG.multipliedBy(2), LONG, LONG.multipliedBy(2)));
        follower = router.open(settings, Network.peerId(1), id -> Optional.of(state));
        leader.addPeer(FOLLOWER, "127.0.0.1:1");
        leader.start(replies);
        follower.start();
        follower.create(
                GROUP,
                NODES.stream()
                        .map(node -> new Peer(Network.peerId(node), "127.0.0.1", node))
                        .toList());
    }

    @AfterEach
    void close() throws IOException {
        try (router;
                leader) {
            follower.close();
        }
    }

    @Test
    void shouldNotCommitTheFirstEntryOfAnEarlierLeader() {
        append(request(1, -1).toBuilder().addEntries(entry(0)));

        await().atMost(PATIENCE).until(() -> {
            leader.send(FOLLOWER, Message.multiGroup(MessageType.HEARTBEATS, 2, List.of(request(2, 4))));
            return replies.all.size() > 1;
        });

        assertThat(replies.all)
                .extracting(AppendEntriesReplyProto::getFollowerCommit)
                .containsOnly(-1L);
    }

    @Test
    void shouldContinueFromItsLogIfASnapshotWouldEndBeforeIt() {
        other.applied(new LogPosition(1, 0));
        other.applied(new LogPosition(1, 1));
        append(request(1, -1).toBuilder().addAllEntries(List.of(entry(0), entry(1), entry(2))));
        InstallSnapshotRequestProto install = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(request(1, -1).getServerRequest())
                .setLeaderTerm(1)
                .setNotification(InstallSnapshotRequestProto.NotificationProto.newBuilder()
                        .setFirstAvailableTermIndex(TermIndex.valueOf(1, 2).toProto()))
                .build();

        await().atMost(PATIENCE).until(() -> {
            leader.send(FOLLOWER, Message.of(MessageType.SNAPSHOT_NOTICE, GROUP.value(), 2, install));
            return replies.snapshotEnded;
        });
        append(request(1, 3).toBuilder()
                .setPreviousLog(TermIndex.valueOf(1, 2).toProto())
                .addEntries(entry(3)));

        await().atMost(PATIENCE).until(() -> state.position().index() == 3);
        assertThat(state.installed()).isZero();
    }

    private void append(AppendEntriesRequestProto.Builder request) {
        int before = replies.all.size();
        assertThat(leader.send(FOLLOWER, Message.of(MessageType.APPEND, GROUP.value(), 1, request.build())))
                .isTrue();
        await().atMost(PATIENCE).until(() -> replies.all.size() > before);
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

    private static LogEntryProto entry(long index) {
        return LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(index)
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
        private volatile boolean snapshotEnded;

        @Override
        public void received(RaftPeerId from, Message message) {
            for (MessageLite part : message.parts()) {
                if (part instanceof AppendEntriesReplyProto reply) {
                    all.add(reply);
                } else if (part instanceof InstallSnapshotReplyProto reply
                        && reply.getResult() != InstallSnapshotResult.IN_PROGRESS) {
                    snapshotEnded = true;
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

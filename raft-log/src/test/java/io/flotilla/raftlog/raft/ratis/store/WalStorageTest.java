package io.flotilla.raftlog.raft.ratis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ratis.storage.InitialConfiguration;
import io.flotilla.raftlog.raft.ratis.wal.HardState;
import io.flotilla.raftlog.raft.ratis.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalStorageTest {
    private static final GroupId GROUP = new GroupId(new UUID(1, 1));

    private static LogEntryProto configuration(long index, int... nodes) {
        List<Peer> peers = IntStream.of(nodes)
                .mapToObj(node -> new Peer(PeerId.of(node, "d"), "127.0.0.1", node))
                .toList();
        return InitialConfiguration.entryOf(peers).toBuilder().setIndex(index).build();
    }

    private static LogEntryProto joint(LogEntryProto from, LogEntryProto to) {
        LogEntryProto.Builder entry = to.toBuilder();
        entry.getConfigurationEntryBuilder()
                .addAllOldPeers(from.getConfigurationEntry().getPeersList());
        return entry.build();
    }

    @Test
    void shouldStoreOnlyTheConfigurationsThatDifferFromTheLast(@TempDir Path directory) throws IOException {
        LogEntryProto first = configuration(0, 1, 2, 3);
        List<Long> storedIndexes = new ArrayList<>();
        WriteAheadLog.Settings settings = new WriteAheadLog.Settings(
                1, 4096, 4096, 0, Runnable::run, Runnable::run, System::nanoTime, nanos -> {});
        try (WriteAheadLog wal = WriteAheadLog.open(directory.resolve("wal"), settings)) {
            HardState state = HardState.initial(GROUP).withConfiguration(first);
            wal.create(state, LogPosition.NONE);
            WalStorage storage = new WalStorage(wal, state, wal.open(GROUP, Optional.empty()), LogPosition.NONE, true);

            for (LogEntryProto next : List.of(
                    configuration(1, 3, 2, 1),
                    joint(first, configuration(2, 1, 2)),
                    configuration(3, 1, 2),
                    configuration(4, 1, 2))) {
                storage.writeConfiguration(next);
                storedIndexes.add(
                        wal.hardState(GROUP).orElseThrow().configuration().getIndex());
            }
        }

        assertThat(storedIndexes).containsExactly(0L, 2L, 3L, 3L);
    }
}

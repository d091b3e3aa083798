package io.flotilla.operator;

import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.ratis.wal.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.UUID;

/** Makes a stopped broker lose the Raft state of one replica, which then stays closed. */
public final class RaftStateLoss {
    private RaftStateLoss() {}

    public static GroupId groupOf(Operator operator, String topic) {
        String id = operator.output("topic show " + topic + " -o jsonl")
                .replaceFirst("(?s).*\"id\": ?\"(\\w{32})\".*", "$1");
        UUID uuid = new UUID(HexFormat.fromHexDigitsToLong(id, 0, 16), HexFormat.fromHexDigitsToLong(id, 16, 32));
        return new PartitionId(uuid, 0).groupId();
    }

    public static void inject(Path dataDirectory, GroupId group) throws IOException {
        var settings = new WriteAheadLog.Settings(
                512 << 20, 2 << 20, Integer.MAX_VALUE, 0, Runnable::run, Runnable::run, System::nanoTime, nanos -> {});
        try (WriteAheadLog wal = WriteAheadLog.open(dataDirectory.resolve("raft/wal"), settings)) {
            wal.remove(group);
        }
    }
}

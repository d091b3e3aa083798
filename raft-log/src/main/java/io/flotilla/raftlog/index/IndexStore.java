package io.flotilla.raftlog.index;

import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.util.Set;

/** The index of all logs of a broker. */
public interface IndexStore extends AutoCloseable {
    /** Returns the index of this group's log. Nothing is stored until entries are added. */
    LogIndex of(GroupId log);

    /** Returns the logs that have a mark. */
    Set<GroupId> logs() throws IOException;

    /** Idempotent. No log's index may be used afterwards. */
    @Override
    void close() throws IOException;
}

package io.flotilla.raftlog.raft.ratis.store;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Sideloader;
import io.flotilla.raftlog.raft.StoredLog;
import io.flotilla.raftlog.raft.ratis.storage.OfflineLogReader;
import io.flotilla.raftlog.raft.ratis.wal.ReadOnlyWal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a member's log from where {@link RoutingStore} keeps it in a host's Raft directory. */
public record ReadOnlyStore(Path directory) implements StoredLog {
    @Override
    public void read(GroupId group, LogPosition after, Sideloader sideloader, Visitor visitor) throws IOException {
        Path own = OfflineLogReader.directoryOf(directory, group);
        if (!Files.isDirectory(own)) {
            new ReadOnlyWal(directory.resolve(WalStore.DIRECTORY)).read(group, after, sideloader, visitor);
            return;
        }
        long next = after.index() + 1;
        for (OfflineLogReader.Entry entry : OfflineLogReader.in(group, own)) {
            LogPosition position = entry.position();
            if (position.index() > next || (position.index() == after.index() && !position.equals(after))) {
                throw new IOException("the log in " + own + " does not continue from " + after);
            }
            if (position.index() == next && entry.proposal().isPresent()) {
                visitor.entry(position, entry.proposal().get(), false);
            }
            next = Math.max(next, position.index() + 1);
        }
        if (Files.isDirectory(directory.resolve(DirectoryStore.SHARED_LOG))) {
            throw new IOException(directory + " has the shared log of release 0.2.0; start this release on it once");
        }
    }
}

package io.flotilla.raftlog.raft.ratis.store;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.legacy.StoredMember;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the groups that share a log in the write-ahead log and the others in directories. A member that belongs in the
 * log but has a directory is imported when it opens. Its directory counts until it is deleted, so an import can be
 * repeated after a crash, and after an earlier release has run in between.
 */
final class RoutingStore implements GroupStore {
    private static final Logger LOG = LoggerFactory.getLogger(RoutingStore.class);

    private final DirectoryStore directories;
    private final WalStore wal;

    RoutingStore(DirectoryStore directories, WalStore wal) {
        this.directories = directories;
        this.wal = wal;
    }

    private GroupStore of(GroupId id) {
        boolean hasDirectory = directories.exists(id) || directories.isQuarantined(id);
        return !hasDirectory && (wal.has(id) || wal.isFor(id)) ? wal : directories;
    }

    @Override
    public List<GroupId> recover() throws IOException {
        List<GroupId> withDirectory = directories.recover();
        return Stream.concat(withDirectory.stream(), wal.recover().stream().filter(id -> of(id) == wal))
                .toList();
    }

    @Override
    public boolean exists(GroupId id) {
        return of(id).exists(id);
    }

    @Override
    public Path placeOf(GroupId id) {
        return of(id).placeOf(id);
    }

    @Override
    public boolean deleteIfUnfinished(GroupId id) throws IOException {
        return of(id).deleteIfUnfinished(id);
    }

    @Override
    public void discardUnknown(GroupId id) throws IOException {
        dropSuperseded(id);
        of(id).discardUnknown(id);
    }

    /** Removes what the log has of a member with a directory, before that directory goes. */
    private void dropSuperseded(GroupId id) throws IOException {
        if (of(id) == directories) {
            wal.delete(id);
        }
    }

    @Override
    public void requireTrusted(GroupId id) throws IOException {
        of(id).requireTrusted(id);
    }

    @Override
    public MemberStorage openNew(GroupId id, ReplicatedState state, List<Peer> peers) throws IOException {
        return of(id).openNew(id, state, peers);
    }

    @Override
    public MemberStorage openExisting(GroupId id, ReplicatedState state) throws IOException {
        dropSuperseded(id);
        MemberStorage storage = of(id).openExisting(id, state);
        if (of(id) == wal || !wal.isFor(id)) {
            return storage;
        }
        StoredMember member = directories.read(id, storage);
        if (!wal.copyIn(id, member)) {
            LOG.warn(
                    "keeps its own Raft log until the next start, since the write-ahead log has no space for the {}"
                            + " bytes after its checkpoint group={}",
                    member.bytes(),
                    id);
            return storage;
        }
        directories.delete(id);
        LOG.info(
                "imported into the write-ahead log group={} entries={}",
                id,
                member.entries().size());
        return wal.openImported(id, state, storage.durable());
    }

    @Override
    public void beginRejoin(GroupId id) throws IOException {
        if (wal.isFor(id)) {
            wal.beginRejoin(id); // first, so that a crash never leaves the group without any member
            directories.retire(id);
        } else {
            directories.beginRejoin(id);
            wal.delete(id);
        }
    }

    @Override
    public MemberStorage openRejoining(GroupId id, ReplicatedState state) throws IOException {
        return of(id).openRejoining(id, state);
    }

    @Override
    public boolean isRejoining(GroupId id) {
        return of(id).isRejoining(id);
    }

    @Override
    public void endRejoin(GroupId id) throws IOException {
        of(id).endRejoin(id);
    }

    @Override
    public void logFailed(GroupId id, IOException failure) {
        of(id).logFailed(id, failure);
    }

    @Override
    public long logStart(GroupId id) throws IOException {
        return of(id).logStart(id);
    }

    @Override
    public long logEnd(GroupId id) {
        return of(id).logEnd(id);
    }

    @Override
    public Optional<ByteBuffer> configuration(GroupId id) {
        return of(id).configuration(id);
    }

    @Override
    public void adoptConfiguration(GroupId id, ByteBuffer configuration, long snapshotIndex) throws IOException {
        of(id).adoptConfiguration(id, configuration, snapshotIndex);
    }

    @Override
    public void inherit(GroupId lost, GroupId successor, Peer self, Supplier<ReplicatedState> states, long termMin)
            throws IOException {
        if (exists(successor)) {
            retire(lost);
        } else {
            dropSuperseded(lost);
            of(lost).inherit(lost, successor, self, states, termMin);
        }
    }

    @Override
    public void retire(GroupId id) throws IOException {
        wal.retire(id);
        directories.retire(id);
    }

    @Override
    public void announceRemoval(GroupId id) throws IOException {
        of(id).announceRemoval(id);
    }

    @Override
    public void delete(GroupId id) throws IOException {
        wal.delete(id);
        directories.delete(id);
    }

    @Override
    public void poll() {
        wal.poll();
    }

    @Override
    public void close() throws IOException {
        wal.close();
    }
}

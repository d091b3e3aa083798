package io.flotilla.raftlog.raft.ratis.store;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.DamagedState;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftHost;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedState;
import io.flotilla.raftlog.raft.ratis.storage.GroupDirectories;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The logs and hard states of a host's members. {@link RaftHost} documents the operations. Each method that opens a
 * member also opens its state machine, which the caller closes after a failure.
 *
 * <p>Threading: thread-safe; the caller serializes the calls for one group.
 */
public interface GroupStore extends Closeable {
    /**
     * Returns the store that the settings select. A host that has a write-ahead log with members keeps using it.
     */
    static GroupStore of(RaftSettings settings, PeerId self, GroupDirectories directories, RaftObserver observer) {
        boolean usesWal = settings.log().sharing().bytes() > 0 || Files.exists(WalStore.directoryOf(settings));
        DirectoryStore inDirectories = new DirectoryStore(settings, directories);
        return usesWal ? new RoutingStore(inDirectories, new WalStore(settings, self, observer)) : inDirectories;
    }

    /** Finishes what a crash has interrupted, and returns the groups that have a member. Precedes all other calls. */
    List<GroupId> recover() throws IOException;

    boolean exists(GroupId id);

    /** Returns the directory that has or would have a group's member, for messages. */
    Path placeOf(GroupId id);

    /** Deletes a member whose creation a crash has interrupted, and returns whether it was one. */
    boolean deleteIfUnfinished(GroupId id) throws IOException;

    /** Deletes a member without a state machine if its removal was announced, and quarantines it otherwise. */
    void discardUnknown(GroupId id) throws IOException;

    /** @throws DamagedMember if the member has an unfinished rejoin or is in the quarantine */
    void requireTrusted(GroupId id) throws IOException;

    /** Creates a member, whose state machine must be empty. */
    MemberStorage openNew(GroupId id, ReplicatedState state, List<Peer> peers) throws IOException;

    /**
     * @throws DamagedMember if its log, vote or configuration is lost or corrupt
     * @throws DamagedState if a snapshot from another member repairs it
     */
    MemberStorage openExisting(GroupId id, ReplicatedState state) throws IOException;

    /** Replaces whatever is left of a member by one without log, vote or configuration. */
    void beginRejoin(GroupId id) throws IOException;

    /** Opens the member of {@link #beginRejoin}, whose log starts after its state machine's position. */
    MemberStorage openRejoining(GroupId id, ReplicatedState state) throws IOException;

    boolean isRejoining(GroupId id);

    void endRejoin(GroupId id) throws IOException;

    /** Reports that a stopped member's log had failed, so that it may show what is not on disk. */
    void logFailed(GroupId id, IOException failure);

    /** Returns the index from which a closed member's log is complete, 0 if it has no log. */
    long logStart(GroupId id) throws IOException;

    default long logEnd(GroupId id) {
        return Long.MAX_VALUE;
    }

    default Optional<ByteBuffer> configuration(GroupId id) {
        return Optional.empty();
    }

    default void adoptConfiguration(GroupId id, ByteBuffer configuration, long snapshotIndex) throws IOException {}

    /** @param states creates the group's state machine; called each time it is opened */
    void inherit(GroupId lost, GroupId successor, Peer self, Supplier<ReplicatedState> states, long termMin)
            throws IOException;

    void retire(GroupId id) throws IOException;

    void announceRemoval(GroupId id) throws IOException;

    void delete(GroupId id) throws IOException;

    /** Starts the periodic work, without blocking. */
    default void poll() {}
}

package io.flotilla.raftlog.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Runs this process's members of all its Raft groups, with one port and one directory. */
public interface RaftHost extends AutoCloseable {
    PeerId self();

    /**
     * Opens the port, then recovers every group in the directory. The host's factory creates each group's state
     * machine. A group that the factory does not know is quarantined and logged as an error, unless its removal was
     * announced. A group whose files fail their checks or whose state does not open stays closed without affecting the
     * others, and {@link #create} reports the reason.
     *
     * @throws IOException if the port is in use or the directory is unusable
     */
    void start() throws IOException;

    /**
     * Creates this host's member of a new group. Every initial member calls this with the same peers. If the group is
     * already open, it is returned unchanged.
     *
     * @throws IOException if the group cannot be opened or failed to open at startup; the message gives the reason and
     *     the remedy
     */
    ReplicatedGroup create(GroupId id, List<Peer> peers) throws IOException;

    Optional<ReplicatedGroup> group(GroupId id);

    /**
     * Marks a group for deletion. Call this before the state machine's owner durably deletes the group, and
     * {@link #remove} afterward. If the process ends in between, the next start deletes the Raft files. Until then the
     * member keeps running, and a start at which the factory still knows the group opens it normally. An unknown group
     * is ignored.
     *
     * @throws IOException if the directory cannot be written
     */
    void announceRemoval(GroupId id) throws IOException;

    /** Stops the member and deletes its Raft files. The state machine's owner deletes its own files afterward. */
    void remove(GroupId id) throws IOException;

    /**
     * Stops the member and keeps its files. It takes a last checkpoint if its state is intact. Until {@link #resume} it
     * neither votes nor accepts entries. A group that is not open is ignored.
     */
    void suspend(GroupId id) throws IOException;

    /**
     * Reopens a group from its files, after it was suspended or failed to open at startup with intact Raft files. If
     * the group is already open, it is returned unchanged.
     *
     * @throws IOException if it has no files or they cannot be trusted, as after a failure of its log in this process;
     *     the message gives the reason and the remedy
     */
    ReplicatedGroup resume(GroupId id) throws IOException;

    /**
     * Recreates a member that was rejected as a {@link DamagedMember} or has lost its files. The new member has no log,
     * vote or configuration, and neither votes nor starts elections until the leader makes it a voter. Its state
     * machine continues from its durable position. The old Raft files are moved to
     * {@code <directory>/../quarantine/raft}.
     *
     * <p>Call this only after {@link PeerChanges#remove} has succeeded. If the process ends before {@link #rejoined},
     * the next start rejects the group as a {@link DamagedMember} again.
     *
     * @throws IOException if the directory cannot be written or the state does not open
     */
    ReplicatedGroup rejoin(GroupId id) throws IOException;

    /** Records that the member is a voter again, so that its files are trusted at the next start. */
    void rejoined(GroupId id) throws IOException;

    /**
     * Verifies the closed files of a group's log, concurrently with the member's work. If one is corrupt, the member
     * stops and {@link ReplicatedState#failed} receives the same {@link DamagedMember}. A group that is not open is
     * ignored.
     *
     * @throws DamagedMember if a file is damaged
     * @throws IOException if one cannot be read
     */
    default void verifyLog(GroupId id) throws IOException {}

    /**
     * Recovers from the permanent loss of a group's quorum by creating a new group with this host as its only voter.
     * The state machine applies the rest of the old member's log, committed or not, and the new group's log starts
     * after it. The old member never opens again; its files are moved to {@code <directory>/../quarantine/raft} once
     * the new ones are durable. Repeat the call after a failure or a crash. {@link #resume} opens the new group.
     *
     * @param lost the old group, which is suspended and no longer known to the factory
     * @param successor the new group, for which the factory creates the state machine
     * @param termMin the new group's leaders get higher terms
     * @throws IOException if files cannot be read or written, or the state machine does not open
     */
    void inherit(GroupId lost, GroupId successor, long termMin) throws IOException;

    /**
     * Stops the member permanently and moves its Raft files to {@code <directory>/../quarantine/raft}. An unknown group
     * is ignored.
     */
    void retire(GroupId id) throws IOException;

    /** Returns why a group with local files was not opened at startup; empty for any other group. */
    default Optional<IOException> refusal(GroupId id) {
        return Optional.empty();
    }

    /**
     * Returns the first index in the log of a group that is not open, 0 if the log is empty.
     *
     * @throws IOException if the directory cannot be read
     */
    default long logStart(GroupId id) throws IOException {
        return 0;
    }

    /** Returns an index from which the member, open or not, has acknowledged no entry; {@link Long#MAX_VALUE} if that is unknown. */
    default long logEnd(GroupId id) {
        return Long.MAX_VALUE;
    }

    /** Returns a member's stored configuration, which is at least as new as its checkpoint; empty if that is unknown. */
    default Optional<ByteBuffer> configuration(GroupId id) {
        return Optional.empty();
    }

    /**
     * Gives a stopped member the {@link #configuration} of the member whose snapshot it fetches, unless its own is as new.
     *
     * @throws IOException if the snapshot does not include that configuration; a later snapshot will
     */
    default void adoptConfiguration(GroupId id, ByteBuffer configuration, long snapshotIndex) throws IOException {}

    /** Stops every member, each with a last checkpoint. May be called twice. */
    @Override
    void close() throws IOException;
}

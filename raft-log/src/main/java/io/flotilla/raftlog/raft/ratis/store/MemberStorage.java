package io.flotilla.raftlog.raft.ratis.store;

import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.ExternalHardState;
import org.apache.ratis.server.storage.RaftStorage;
import org.jspecify.annotations.Nullable;

/**
 * The log and hard state of one open member.
 *
 * <p>Threading: thread-safe.
 */
public interface MemberStorage {
    /** Returns the position at which the state machine has opened. */
    LogPosition durable();

    /** Returns the hard state, unless Ratis is to read it from the member's directory. */
    Optional<ExternalHardState> externalHardState();

    /**
     * Takes over the hard state of a member that Ratis is starting.
     *
     * @param voteFailed must stop the member, whose term in memory is ahead of the stored one
     */
    void initialize(RaftStorage storage, RaftServer.Division member, Consumer<IOException> voteFailed)
            throws IOException;

    /** Returns the log, unless Ratis is to write it to the member's directory. */
    Optional<EntryLog> externalLog();

    /** Stores the latest committed configuration. */
    void writeConfiguration(LogEntryProto configuration) throws IOException;

    /** Reports that the log is about to be truncated from this index on. Does not block. */
    default void truncating(long firstRemoved) {}

    /** Returns whether the log has no space for more of this member's uncommitted entries. */
    default boolean refusesProposals() {
        return false;
    }

    /** Queues the periodic work of a running member, without blocking. */
    default void poll(RaftServer.Division member, Executor workers) {}

    /**
     * Reports a durable checkpoint, and returns the index up to which the log can be purged.
     *
     * @param committed the highest index that each peer is known to have committed durably
     * @param keptBytesMax the most bytes that are kept only for peers
     */
    OptionalLong checkpointed(
            RaftServer.Division member,
            long index,
            Collection<PeerId> peers,
            Map<PeerId, Long> committed,
            long keptBytesMax)
            throws IOException;

    /** @throws DamagedMember if the log on disk is corrupt */
    void verifyLog() throws IOException;

    /** Rejects further writes, because Ratis's threads can outlive their member. */
    void stopWriting();

    /** Reports that a member that stops gracefully accepts no more entries. */
    default void closing(RaftServer.Division member) {}

    /** @param orderly whether it has stopped gracefully and will open again */
    default void stopped(RaftServer.@Nullable Division member, boolean orderly) {}
}

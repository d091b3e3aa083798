package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.raft.LogPosition;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.impl.UncachedTermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.jspecify.annotations.Nullable;

/**
 * One open member's entries in the write-ahead log. After one write has failed, all later ones fail.
 *
 * <p>Threading: thread-safe. Appends and term lookups never wait for the disk.
 */
public interface EntryLog {
    /** Receives the log's events. No method may block. */
    interface Owner {
        /** More entries are durable. */
        void synced();

        /** The log takes no more entries. */
        void logFailed(IOException failure);

        /** Entries will be copied soon, unless a checkpoint covers them. */
        void wantsCheckpoint();
    }

    /** Starts to report events, after passing the configurations in the log to a reader. */
    void start(Owner owner, Consumer<LogEntryProto> reader) throws IOException;

    /** Returns the index of the first entry. If there is none, it is -1 or the index of the next. */
    long firstIndex();

    long durableIndex();

    /** Returns the highest index that is known to be committed, -1 for none. */
    long commitIndex();

    /** Reports that a durable entry is committed. */
    void committed(long index);

    @Nullable
    UncachedTermIndex termIndexAt(long index);

    @Nullable
    UncachedTermIndex last();

    /** Returns the headers of the entries in {@code [from, to)} that the log has. */
    LogEntryHeader[] headers(long from, long to);

    /** Returns an entry, or null if the log does not have it. A needed one that cannot be read fails the log. */
    @Nullable
    LogEntryProto read(long index) throws IOException;

    /** Returns a sideloaded entry with a pointer instead of its data, without reading the disk; empty for other entries. */
    Optional<LogEntryProto> sideloadedAt(long index);

    /**
     * Appends the next entry.
     *
     * @return completes with its index when it is durable, on the thread that writes for all members
     */
    CompletableFuture<Long> append(LogEntryProto entry);

    /** Drops the durable entries up to an index from the heap, because they are applied. */
    void release(long index);

    /** Drops the entries from an index on. That is durable at the latest with the entry that is appended next. */
    void truncate(long firstRemoved);

    /** Drops the entries up to a durable snapshot, which may be past the last one. */
    void skipTo(LogPosition snapshot);

    /** Allows the entries up to an index to be deleted. A few are kept, so that a new member can start from the log. */
    void purge(long index) throws IOException;
}

package io.flotilla.raftlog.raft.ratis.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.raft.LogPosition;
import java.util.Optional;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Finds the last entry that is synced to a member's log, and never reports an unsynced one.
 *
 * <p>Ratis tracks only the flush index. When a new leader truncates the log, other entries take those indexes at once,
 * but the flush index is corrected only when the log worker catches up. After a truncation, nothing from that index on
 * counts as synced until an entry there is committed, which requires that it was synced locally.
 *
 * <p>Threading: thread-safe; never blocks.
 */
final class FlushedPosition {
    private static final long NO_TRUNCATION = Long.MAX_VALUE;

    @GuardedBy("this")
    private long truncatedFrom = NO_TRUNCATION;

    @GuardedBy("this")
    private long truncations;

    @GuardedBy("this")
    private @Nullable LogPosition synced;

    @GuardedBy("this")
    private @Nullable LogPosition last;

    /** Reports that the log is about to be truncated from this index on. */
    synchronized void truncating(long firstRemoved) {
        truncatedFrom = Math.min(truncatedFrom, firstRemoved);
        truncations++;
    }

    /** Returns whether the log was truncated and no replacement entry is committed yet. */
    synchronized boolean isTruncated() {
        return truncatedFrom != NO_TRUNCATION;
    }

    synchronized boolean mayBeTruncating(long lastIndex) {
        return truncatedFrom <= lastIndex;
    }

    /** Returns the last synced entry; empty if it cannot be determined at the moment. */
    Optional<LogPosition> of(RaftLog log) {
        long committed = log.getLastCommittedIndex();
        long index = log.getFlushIndex();
        long before;
        synchronized (this) {
            before = truncations;
            if (committed >= truncatedFrom) {
                truncatedFrom = NO_TRUNCATION;
            }
            index = Math.min(index, truncatedFrom - 1);
        }
        TermIndex entry = log.getTermIndex(index);
        synchronized (this) {
            return entry == null || before != truncations ? Optional.empty() : Optional.of(position(entry));
        }
    }

    /** Records the end of a log that accepts no more entries. */
    void closing(RaftLog log) {
        Optional<LogPosition> now = of(log);
        TermIndex end = log.getLastEntryTermIndex();
        synchronized (this) {
            synced = now.orElse(null);
            last = end == null ? null : position(end);
        }
    }

    /** Returns the last synced entry of a closed log. */
    synchronized Optional<LogPosition> ofClosed(RaftLog log) {
        LogPosition end = last;
        boolean whole = end != null && truncatedFrom == NO_TRUNCATION && log.getFlushIndex() >= end.index();
        return Optional.ofNullable(whole ? end : synced);
    }

    private static LogPosition position(TermIndex entry) {
        return new LogPosition(entry.getTerm(), entry.getIndex());
    }
}

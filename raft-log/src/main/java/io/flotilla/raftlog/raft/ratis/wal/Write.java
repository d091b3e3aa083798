package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.raft.ratis.wal.WalRecord.Action;
import io.flotilla.raftlog.raft.ratis.wal.WalRecord.Kind;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/**
 * A record on its way to the disk.
 *
 * <p>Threading: handed from thread to thread; only {@link #pointTo} changes it, before it is queued.
 */
final class Write {
    /** The log in whose order it is written, and which fails with it; null for hard state and for copies. */
    final @Nullable MemberLog log;

    /** The entry that it appends or copies. */
    final @Nullable LogEntryProto entry;

    /** Completes with the record's index when it is durable. */
    final CompletableFuture<Long> durable = new CompletableFuture<>();

    private volatile WalRecord record;
    private volatile @Nullable LogEntryProto payload;

    Write(@Nullable MemberLog log, WalRecord record) {
        this.log = log;
        this.entry = null;
        this.record = record;
    }

    Write(@Nullable MemberLog log, Action action, int member, LogEntryProto entry) {
        this.log = log;
        this.entry = entry;
        this.payload = entry;
        this.record =
                recordOf(action, member, entry.hasStateMachineLogEntry() ? Kind.PROPOSAL : Kind.CONFIGURATION, entry);
    }

    private static WalRecord recordOf(Action action, int member, Kind kind, LogEntryProto payload) {
        return new WalRecord(
                action, member, payload.getTerm(), payload.getIndex(), kind, payload.getSerializedSize(), 0, null);
    }

    /** Logs a pointer instead of the entry. */
    void pointTo(LogEntryProto pointer) {
        payload = EntryCopies.of(pointer);
        record = recordOf(record.action(), record.member(), Kind.POINTER, pointer);
    }

    WalRecord record() {
        return record;
    }

    @Nullable
    LogEntryProto payload() {
        return payload;
    }

    @Nullable
    LogEntryProto pointer() {
        return record.kind() == Kind.POINTER ? payload : null;
    }

    /** Returns whether it carries users' data, which may not use the space that elections and truncations need. */
    boolean isProposal() {
        return record.kind() != Kind.CONFIGURATION;
    }

    void fail(IOException reason) {
        try {
            if (log != null) {
                log.fail(reason);
            }
        } finally {
            durable.completeExceptionally(reason);
        }
    }

    /** Waits until it is durable, whether or not the thread is interrupted. */
    void await() throws IOException {
        await(durable);
    }

    /** Waits until a write is durable or has failed. */
    static void awaitEnd(CompletableFuture<Long> durable) {
        durable.exceptionally(failed -> 0L).join();
    }

    static void await(CompletableFuture<Long> durable) throws IOException {
        try {
            durable.join();
        } catch (CompletionException failed) {
            throw new IOException(String.valueOf(failed.getCause()), failed);
        }
    }
}

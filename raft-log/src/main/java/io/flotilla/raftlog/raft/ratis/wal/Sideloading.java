package io.flotilla.raftlog.raft.ratis.wal;

import static java.util.Objects.requireNonNull;

import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.Sideloader;
import io.flotilla.raftlog.raft.ratis.wal.MemberState.Entry;
import io.flotilla.raftlog.raft.ratis.wal.WalRecord.Action;
import io.flotilla.raftlog.raft.ratis.wal.WalRecord.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/**
 * Passes one member's writes to the write-ahead log in order, and replaces its large entries by pointers. Their bytes are
 * written and synced first, by the member's own task, so no other member waits for its files.
 *
 * <p>Threading: thread-safe. The member's lock guards the queue, and this object's lock the sideloader's files.
 */
final class Sideloading implements Sideloader.Log {
    private final MemberLog log;
    private final MemberState state;
    private final WalWriter writer;
    private final Sideloader sideloader;
    private final Executor threads;
    private final int entryBytesMin;

    /** The writes that wait for a large entry or a truncation. A task is running while there are any. */
    private final Queue<Write> waiting = new ArrayDeque<>();

    private volatile @Nullable Write lastSubmitted;

    Sideloading(
            MemberLog log,
            MemberState state,
            WalWriter writer,
            Sideloader sideloader,
            Executor threads,
            int entryBytesMin) {
        this.log = log;
        this.state = state;
        this.writer = writer;
        this.sideloader = sideloader;
        this.threads = threads;
        this.entryBytesMin = entryBytesMin;
    }

    /** Takes the member's next write. The caller holds the member's lock. */
    void submit(Write write) {
        if (waiting.isEmpty() && !isLarge(write) && write.record().action() != Action.TRUNCATE) {
            pass(write);
            return;
        }
        waiting.add(write);
        if (waiting.size() == 1) {
            schedule();
        }
    }

    private void schedule() {
        try {
            threads.execute(this::runOnce);
        } catch (RuntimeException | Error noThread) {
            IOException reason = new IOException("no thread can write large entries: " + noThread, noThread);
            waiting.forEach(write -> write.fail(reason));
            waiting.clear();
        }
    }

    private boolean isLarge(Write write) {
        return write.record().kind() == Kind.PROPOSAL && write.record().bytes() >= entryBytesMin;
    }

    private void pass(Write write) {
        lastSubmitted = write;
        writer.submit(write);
    }

    private void runOnce() {
        List<Write> next = nextWrites();
        try {
            synchronized (this) {
                log.requireOpen();
                if (next.get(0).record().action() == Action.TRUNCATE) {
                    truncate(next.get(0));
                } else {
                    sideload(next);
                    next.forEach(this::pass);
                }
            }
        } catch (IOException | RuntimeException | Error failure) {
            IOException reason = new IOException("large entries cannot be written: " + failure, failure);
            next.forEach(write -> write.fail(reason));
        }
        synchronized (state) {
            next.forEach(write -> waiting.remove());
            if (!waiting.isEmpty()) {
                schedule();
            }
        }
    }

    /** Returns one truncation, or the writes before the next. */
    private List<Write> nextWrites() {
        List<Write> next = new ArrayList<>();
        synchronized (state) {
            for (Write write : waiting) {
                if (write.record().action() == Action.TRUNCATE) {
                    return next.isEmpty() ? List.of(write) : next;
                }
                next.add(write);
            }
        }
        return next;
    }

    private void sideload(List<Write> writes) throws IOException {
        try {
            for (Write write : writes) {
                if (isLarge(write)) {
                    LogEntryProto entry = requireNonNull(write.entry);
                    sideloader
                            .write(
                                    new LogPosition(entry.getTerm(), entry.getIndex()),
                                    dataOf(entry),
                                    index -> log.preceding(write, index))
                            .ifPresent(pointer -> write.pointTo(withData(entry, ByteString.copyFrom(pointer))));
                }
            }
        } finally {
            sideloader.sync();
        }
    }

    /** The bytes of truncated entries stay until the truncation is durable, because a crash would bring them back. */
    private void truncate(Write truncation) throws IOException {
        List<Entry> pointers = durablePointersFrom(truncation.record().index());
        pass(truncation);
        if (!pointers.isEmpty()) {
            truncation.await();
            discard(pointers);
        }
    }

    private List<Entry> durablePointersFrom(long index) throws IOException {
        Write last = lastSubmitted;
        if (last != null) {
            last.await();
        }
        return pointersFrom(index);
    }

    private List<Entry> pointersFrom(long index) {
        return state.select(index, Long.MAX_VALUE, slot -> slot.pointer != null);
    }

    private void discard(List<Entry> pointers) throws IOException {
        Entry first = pointers.get(0);
        sideloader.discard(first.index(), dataOf(requireNonNull(first.slot().pointer)));
    }

    /** Waits for the writes that were passed on. Later ones can fail while those are still being written. */
    synchronized void awaitWrites() {
        Write last = lastSubmitted;
        if (last != null) {
            Write.awaitEnd(last.durable);
        }
    }

    /** Returns the entry that a pointer stands for. */
    LogEntryProto resolve(LogEntryProto pointer) throws IOException {
        return withData(pointer, UnsafeByteOperations.unsafeWrap(sideloader.read(dataOf(pointer))));
    }

    int bytesOf(LogEntryProto pointer) {
        return sideloader.bytesOf(dataOf(pointer));
    }

    static ByteBuffer dataOf(LogEntryProto entry) {
        return entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
    }

    private static LogEntryProto withData(LogEntryProto entry, ByteString data) {
        return entry.toBuilder()
                .setStateMachineLogEntry(
                        entry.getStateMachineLogEntry().toBuilder().setLogData(data))
                .build();
    }

    @Override
    public Optional<ByteBuffer> pointerAt(long index) {
        Slot slot = state.at(index);
        return slot == null || slot.pointer == null ? Optional.empty() : Optional.of(dataOf(slot.pointer));
    }

    @Override
    public List<ByteBuffer> pointersAfter(long index) {
        return pointersFrom(index + 1).stream()
                .map(entry -> dataOf(requireNonNull(entry.slot().pointer)))
                .toList();
    }

    @Override
    public synchronized void inlineFrom(long index) throws IOException {
        List<Entry> pointers = durablePointersFrom(index);
        for (Entry entry : pointers) {
            Write copy = new Write(log, Action.COPY, state.number, wholeOf(entry));
            writer.submit(copy);
            copy.await();
        }
        if (!pointers.isEmpty()) {
            discard(pointers);
        }
    }

    private LogEntryProto wholeOf(Entry entry) throws IOException {
        LogEntryProto cached = entry.slot().cached;
        try {
            return cached != null ? cached : resolve(requireNonNull(entry.slot().pointer));
        } catch (IOException cause) {
            entry.slot().unreadable = true;
            throw log.unreadable(entry.index(), cause).orElse(cause);
        }
    }

    @Override
    public void checkpointed(long index) {
        log.checkpointed(index);
    }
}

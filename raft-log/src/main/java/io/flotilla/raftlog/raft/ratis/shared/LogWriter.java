package io.flotilla.raftlog.raft.ratis.shared;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entries of all members with group commit: one thread writes everything that is queued, then syncs once. If
 * that fails, the members with entries in the batch fail, and the file is never written or synced again. The other
 * members continue in the next file.
 *
 * <p>The queue needs no bound, because leaders limit their pending proposals and the bytes in flight to a follower.
 *
 * <p>Threading: thread-safe; the file and the buffer are confined to the writer thread.
 */
final class LogWriter {
    /** Durable entries that are not applied yet stay on the heap until this many bytes are written after them. */
    private static final int ON_HEAP_BYTES_MAX = 32 << 20;

    private record Waiting(
            MemberLog log, Slot slot, LogEntryProto entry, Records.Header header, CompletableFuture<Long> durable) {
        int bytes() {
            return Records.HEADER_BYTES + slot.bytes;
        }
    }

    private final FileRing ring;
    private final int fileBytes;
    private final ByteBuffer buffer;
    private final Executor thread;
    private final Runnable fileAdded;
    private final LongConsumer syncNanos;
    private final Queue<Slot> onHeap = new ArrayDeque<>();
    private long onHeapBytes;
    private @Nullable SharedFile file;
    private int position;

    @GuardedBy("this")
    private final Queue<Waiting> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean writing;

    /**
     * @param writeBytesMax holds the largest entry, in whole blocks; at most {@code fileBytes}
     * @param fileAdded     must not block
     */
    LogWriter(
            FileRing ring,
            int fileBytes,
            int writeBytesMax,
            Executor thread,
            Runnable fileAdded,
            LongConsumer syncNanos) {
        this.ring = ring;
        this.fileBytes = fileBytes;
        this.buffer = ByteBuffer.allocateDirect(writeBytesMax + Records.BLOCK_BYTES)
                .alignedSlice(Records.BLOCK_BYTES)
                .slice(0, writeBytesMax);
        this.thread = thread;
        this.fileAdded = fileAdded;
        this.syncNanos = syncNanos;
    }

    CompletableFuture<Long> write(MemberLog log, Slot slot, LogEntryProto entry, Records.Header header) {
        Waiting waiting = new Waiting(log, slot, entry, header, new CompletableFuture<>());
        boolean idle;
        synchronized (this) {
            queue.add(waiting);
            idle = !writing;
            writing = true;
        }
        if (idle) {
            thread.execute(this::writeAll);
        }
        return waiting.durable();
    }

    private void writeAll() {
        for (List<Waiting> round = nextBatch(); !round.isEmpty(); round = nextBatch()) {
            round.removeIf(LogWriter::failsWithItsLog);
            try {
                if (!round.isEmpty()) {
                    store(round);
                }
            } catch (IOException | InterruptedException | RuntimeException | Error failure) {
                file = null;
                IOException reason = new IOException("the shared Raft log cannot be written: " + failure, failure);
                for (Waiting waiting : round) {
                    waiting.log().fail(reason);
                    waiting.durable().completeExceptionally(reason);
                }
            }
        }
    }

    private synchronized List<Waiting> nextBatch() {
        List<Waiting> round = new ArrayList<>();
        int room = buffer.capacity() - Records.WRITE_HEADER_BYTES;
        while (!queue.isEmpty() && (round.isEmpty() || queue.element().bytes() <= room)) {
            room -= queue.element().bytes();
            round.add(queue.remove());
        }
        writing = !round.isEmpty();
        return round;
    }

    private static boolean failsWithItsLog(Waiting waiting) {
        IOException failure = waiting.log().failure();
        if (failure != null) {
            waiting.durable().completeExceptionally(failure);
        }
        return failure != null;
    }

    private void store(List<Waiting> round) throws IOException, InterruptedException {
        SharedFile target = fileFor(round);
        int seed = target.salt() + position;
        Records.begin(buffer);
        for (Waiting waiting : round) {
            Records.add(buffer, seed, waiting.header(), waiting.entry());
        }
        Records.end(buffer, seed);
        long began = System.nanoTime();
        target.store(buffer, position, fileBytes);
        syncNanos.accept(System.nanoTime() - began);
        int at = position + Records.WRITE_HEADER_BYTES;
        position += buffer.limit();
        for (Waiting waiting : round) {
            waiting.log().stored(waiting.slot(), target, at);
            waiting.durable().complete(waiting.slot().index);
            keepOnHeap(waiting.slot());
            at += waiting.bytes();
        }
    }

    private SharedFile fileFor(List<Waiting> round) throws IOException, InterruptedException {
        int bytes = Records.WRITE_HEADER_BYTES;
        for (Waiting waiting : round) {
            bytes += waiting.bytes();
        }
        SharedFile target = file;
        if (target == null || position + bytes > fileBytes) {
            try {
                target = ring.add();
            } finally {
                fileAdded.run();
            }
            file = target;
            position = 0;
        }
        return target;
    }

    private void keepOnHeap(Slot slot) {
        onHeap.add(slot);
        onHeapBytes += Records.padded(slot.bytes); // which bounds the number of small ones too
        while (onHeapBytes > ON_HEAP_BYTES_MAX) {
            Slot oldest = onHeap.remove();
            oldest.onHeap = null;
            onHeapBytes -= Records.padded(oldest.bytes);
        }
    }
}

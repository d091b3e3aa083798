package io.flotilla.raftlog.raft.ratis.shared;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.LogPosition;
import io.flotilla.raftlog.raft.ratis.files.LogFile;
import io.flotilla.raftlog.raft.ratis.files.OwnFiles;
import io.flotilla.raftlog.raft.ratis.wal.EntryLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.impl.UncachedTermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.jspecify.annotations.Nullable;

/**
 * The Raft log of one open member. Older entries may be in its own files, and newer ones are in the shared write-ahead
 * log. After one write has failed, all later ones fail.
 *
 * <p>Threading: thread-safe. Appends and term lookups never wait for the disk.
 */
public final class MemberLog implements EntryLog {
    /** Copying fewer bytes than this is cheaper than a checkpoint. */
    private static final int CHECKPOINT_BYTES_MIN = 1 << 20;

    private final SharingMark mark;
    private final LogWriter writer;
    private final Owner owner;

    /** Its lock is held while entries are read from disk or moved there. */
    private final OwnFiles files;

    @GuardedBy("files")
    private boolean left;

    @GuardedBy("this")
    private final Slots slots = new Slots();

    /** Entries before this index are in the own files, if the log has them. */
    @GuardedBy("this")
    private long ownEnd;

    /** The own files hold entries that the log has dropped. */
    @GuardedBy("this")
    private boolean untidy;

    @GuardedBy("this")
    private long neededFrom;

    @GuardedBy("this")
    private long onHeapFrom;

    @GuardedBy("this")
    private CompletableFuture<Long> lastWrite = CompletableFuture.completedFuture(0L);

    @GuardedBy("this")
    private boolean closed;

    private volatile @Nullable IOException failure;
    private volatile long durableIndex;

    MemberLog(SharingMark mark, OwnFiles files, LogWriter writer, Owner owner) {
        this.mark = mark;
        this.files = files;
        this.writer = writer;
        this.owner = owner;
    }

    /** Loads the member's own files, which the caller has verified. */
    synchronized void load(long stateIndex, Consumer<LogEntryProto> reader) throws IOException {
        List<Slot> found = new ArrayList<>();
        files.scan((entry, location) -> {
            Slot slot = new Slot(entry);
            slot.own = location;
            found.add(slot);
            reader.accept(entry);
        });
        slots.dropBefore(found.isEmpty() ? stateIndex + 1 : found.get(0).index);
        found.forEach(slots::add);
        ownEnd = slots.end();
        if (slots.end() <= stateIndex) {
            dropBefore(stateIndex + 1);
        }
        durableIndex = slots.end() - 1;
    }

    @Override
    public synchronized long firstIndex() {
        return slots.start() == slots.end() ? -1 : slots.start();
    }

    @Override
    public long durableIndex() {
        return durableIndex;
    }

    @Override
    public synchronized @Nullable UncachedTermIndex termIndexAt(long index) {
        Slot slot = slots.at(index);
        return slot == null ? null : new UncachedTermIndex(slot.term, index);
    }

    @Override
    public synchronized @Nullable UncachedTermIndex last() {
        return termIndexAt(slots.end() - 1);
    }

    @Override
    public synchronized LogEntryHeader[] headers(long from, long to) {
        List<Slot> some = slots.between(from, to);
        LogEntryHeader[] headers = new LogEntryHeader[some.size()];
        for (int i = 0; i < headers.length; i++) {
            Slot slot = some.get(i);
            headers[i] = LogEntryHeader.valueOf(new UncachedTermIndex(slot.term, slot.index), slot.kind);
        }
        return headers;
    }

    /** Describes the entries by the files that hold them, without the newest file. */
    public synchronized List<LogFile> parts() {
        return slots.parts(files.directory());
    }

    @Override
    public @Nullable LogEntryProto read(long index) throws IOException {
        Slot slot = slotAt(index);
        LogEntryProto entry = slot == null ? null : slot.onHeap;
        if (slot == null || entry != null) {
            return entry;
        }
        synchronized (files) {
            try {
                return left || slotAt(index) != slot ? null : LogEntryProto.parseFrom(fromDisk(slot));
            } catch (IOException unreadable) {
                fail(unreadable);
                throw unreadable;
            }
        }
    }

    private synchronized @Nullable Slot slotAt(long index) {
        return slots.at(index);
    }

    private ByteBuffer fromDisk(Slot slot) throws IOException {
        return slot.own != null
                ? files.read(slot.own)
                : requireNonNull(slot.shared).read(slot.sharedPosition, slot.bytes);
    }

    @Override
    public synchronized CompletableFuture<Long> append(LogEntryProto entry) {
        if (closed) {
            return CompletableFuture.failedFuture(new IOException("the log in " + files.directory() + " is closed"));
        }
        Slot before = slots.at(slots.end() - 1);
        Slot slot = new Slot(entry);
        slot.onHeap = entry;
        slots.add(slot);
        lastWrite = writer.write(
                this,
                slot,
                entry,
                new Records.Header(
                        slot.bytes,
                        mark.incarnation(),
                        slot.term,
                        slot.index,
                        before == null ? 0 : before.term,
                        slots.start()));
        return lastWrite;
    }

    @Override
    public synchronized void release(long index) {
        for (onHeapFrom = Math.max(onHeapFrom, slots.start());
                onHeapFrom <= Math.min(index, durableIndex);
                onHeapFrom++) {
            requireNonNull(slots.at(onHeapFrom)).onHeap = null;
        }
    }

    @Override
    public synchronized void truncate(long firstRemoved) {
        slots.dropFrom(firstRemoved);
        untidy |= slots.end() < ownEnd;
        ownEnd = Math.min(ownEnd, slots.end());
        durableIndex = Math.min(durableIndex, slots.end() - 1);
    }

    @Override
    public synchronized void skipTo(LogPosition snapshot) {
        long index = snapshot.index();
        dropBefore(index + 1);
        durableIndex = Math.max(durableIndex, index);
    }

    @GuardedBy("this")
    private void dropBefore(long index) {
        untidy |= slots.start() < Math.min(index, ownEnd);
        slots.dropBefore(index);
    }

    @Override
    public void purge(long index) throws IOException {
        synchronized (this) {
            neededFrom = Math.max(neededFrom, index + 1);
            if (Slots.bytesOf(slots.between(slots.start(), neededFrom)) >= files.fileBytes()) {
                dropBefore(neededFrom);
            }
        }
        moveOut(-1);
    }

    void stored(Slot slot, SharedFile file, int position) {
        synchronized (this) {
            slot.shared = file;
            slot.sharedPosition = position;
            if (slots.at(slot.index) == slot) {
                durableIndex = slot.index;
            }
        }
        owner.synced();
    }

    void fail(IOException reason) {
        if (failure == null) {
            failure = reason;
            owner.logFailed(reason);
        }
    }

    @Nullable
    IOException failure() {
        return failure;
    }

    /** Requests a checkpoint if that would avoid copying much of the shared files up to the given number. */
    synchronized void announceFreeing(long file) {
        if (Slots.bytesOf(sharedUpTo(file, neededFrom)) >= CHECKPOINT_BYTES_MIN) {
            owner.wantsCheckpoint();
        }
    }

    @GuardedBy("this")
    private List<Slot> sharedUpTo(long file, long from) {
        return slots.between(Math.max(from, ownEnd), durableIndex + 1).stream()
                .takeWhile(slot -> requireNonNull(slot.shared).number() <= file)
                .toList();
    }

    /**
     * Makes the log independent of the shared files up to a number.
     *
     * @param ahead if entries have to move, those of the files up to this number go along
     */
    void vacate(long file, long ahead) throws IOException {
        boolean moves;
        synchronized (this) {
            if (!sharedUpTo(file, 0).isEmpty()) {
                dropBefore(neededFrom);
            }
            moves = !sharedUpTo(file, 0).isEmpty();
        }
        moveOut(moves ? ahead : file);
    }

    /** Makes the member's own files hold the log exactly up to the end of a shared file. */
    private void moveOut(long file) throws IOException {
        synchronized (files) {
            try {
                if (!left) {
                    copy(file);
                }
            } catch (DamagedMember | NoSuchFileException lost) { // no later attempt would do better
                mark.lose();
                left = true;
                fail(new DamagedMember("entries of the Raft log in " + files.directory() + " are lost: " + lost, lost));
            } catch (IOException failed) {
                synchronized (this) {
                    untidy = true;
                }
                throw failed;
            }
        }
    }

    private void copy(long file) throws IOException {
        List<Slot> moving;
        Slot kept;
        long start;
        synchronized (this) {
            moving = sharedUpTo(file, 0);
            if (moving.isEmpty() && !untidy) {
                return;
            }
            untidy = false;
            kept = slots.at(ownEnd - 1);
            start = slots.start();
        }
        files.deleteBefore(start);
        moved(
                moving,
                files.replaceAfter(
                        kept == null ? null : kept.own,
                        kept == null ? start : kept.index + 1,
                        moving.size(),
                        number -> fromDisk(moving.get(number))));
    }

    private synchronized void moved(List<Slot> moving, List<OwnFiles.Location> locations) {
        for (int i = 0; i < moving.size(); i++) {
            Slot slot = moving.get(i);
            slot.own = locations.get(i);
            slot.shared = null;
            if (slots.at(slot.index) == slot) {
                ownEnd = slot.index + 1;
            } else { // it was dropped while it moved
                untidy = true;
            }
        }
    }

    /** Closes the log and moves all durable entries into the member's own files. May be repeated after a failure. */
    void settle() throws IOException {
        close().exceptionally(failed -> 0L).join();
        synchronized (files) {
            moveOut(Long.MAX_VALUE);
            if (!left) {
                mark.remove();
                left = true;
            }
        }
    }

    /** Closes the log and never touches the member's directory again. */
    void abandon() {
        var unused = close();
        synchronized (files) {
            left = true;
        }
    }

    private synchronized CompletableFuture<Long> close() {
        closed = true;
        return lastWrite;
    }
}

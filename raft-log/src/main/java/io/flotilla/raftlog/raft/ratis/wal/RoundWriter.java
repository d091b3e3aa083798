package io.flotilla.raftlog.raft.ratis.wal;

import static java.util.Objects.requireNonNull;

import io.flotilla.raftlog.background.DeferredTask;
import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.io.DirectIo;
import io.flotilla.raftlog.io.DiskFullErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects writes into a round, makes it durable with one sync, and applies it to the members' state. After a failure
 * other than a full disk, the file is never written or synced again.
 *
 * <p>Threading: confined to the writer.
 */
final class RoundWriter {
    /**
     * The broker's budget for durable entries that stay on the heap until they are applied. If producers have more in
     * flight, entries are read back from the disk.
     */
    static final int CACHED_BYTES_MAX =
            (int) Math.max(32 << 20, Math.min(Runtime.getRuntime().maxMemory() / 16, 128 << 20));

    private record Cached(Slot slot, int bytes) {}

    private final WalFiles files;
    private final ManifestFiles manifests;
    private final Members members;
    private final Geometry geometry;
    private final LongConsumer syncNanos;
    private final int salt;
    private final ByteBuffer buffer;
    private final List<Write> writes = new ArrayList<>();
    private final Queue<Cached> cached = new ArrayDeque<>();
    private long cachedBytes;
    private long sequence;
    private long savedRound;
    private long lastRound;
    private long lastChange = -1;
    private @Nullable Summary last;
    private long position;
    private @Nullable WalFile file;
    private int entriesInFile;
    private int summaryBytes = Summary.HEADER_BYTES;
    private int payloadBytes;

    RoundWriter(
            WalFiles files,
            ManifestFiles manifests,
            Members members,
            Geometry geometry,
            Manifest manifest,
            Recovery.End end,
            LongConsumer syncNanos) {
        this.files = files;
        this.manifests = manifests;
        this.members = members;
        this.geometry = geometry;
        this.syncNanos = syncNanos;
        this.salt = manifest.salt();
        this.sequence = manifest.sequence();
        this.savedRound = manifest.lastRound();
        this.lastRound = end.lastRound();
        this.last = end.summary();
        this.position = end.next();
        this.file = files.inUse().get(WalFiles.numberOf(position));
        this.buffer = DirectIo.allocate(geometry.roundBytesMax());
    }

    /** Returns whether the current round and its file have space for a record. */
    boolean fits(WalRecord record) {
        int summary = summaryBytes + record.bytesMax();
        long bytes = (long) summary + copy().remaining() + payloadBytes + record.bytes();
        return file != null
                && (writes.isEmpty() || summary <= geometry.summaryBytesMax())
                && bytes <= Math.min(buffer.capacity(), geometry.fileBytes() - WalFiles.offsetOf(position))
                && (!record.action().hasPayload() || entriesInFile < geometry.entriesPerFileMax());
    }

    private ByteBuffer copy() {
        return last == null || last.bytes() > geometry.summaryBytesMax()
                ? ByteBuffer.allocate(0)
                : last.stored().duplicate();
    }

    /** Adds a write that {@link #fits}. */
    void add(Write write) {
        writes.add(write);
        summaryBytes += write.record().bytesMax();
        payloadBytes += write.record().bytes();
        entriesInFile += write.payload() == null ? 0 : 1;
    }

    /** Continues in a new file. The current round must be empty. */
    void roll() throws IOException {
        long number = files.add(position == 0 ? 0 : WalFiles.numberOf(position - 1) + 1);
        file = files.inUse().get(number);
        position = WalFiles.startOf(number);
        entriesInFile = 0;
    }

    /** Makes the current round durable and completes its writes, or fails them all. */
    void write() throws IOException {
        List<Write> round = takeWrites();
        Summary summary;
        try {
            summary = encode(round);
            store();
        } catch (IOException | RuntimeException | Error failure) {
            IOException reason = new IOException("the write-ahead log cannot be written: " + failure, failure);
            round.forEach(write -> write.fail(reason));
            throw reason;
        }
        last = summary;
        lastRound = position;
        if (summary.records().stream().anyMatch(record -> record.action() != WalRecord.Action.COMMIT)) {
            lastChange = position;
        }
        position = summary.end();
        Summary stored = summary;
        DeferredTask.batch(() -> apply(round, stored));
    }

    /** Empties the current round. The caller completes or fails its writes. */
    List<Write> takeWrites() {
        List<Write> round = List.copyOf(writes);
        writes.clear();
        summaryBytes = Summary.HEADER_BYTES;
        payloadBytes = 0;
        return round;
    }

    private Summary encode(List<Write> round) throws IOException {
        ByteBuffer copy = copy();
        List<WalRecord> records = new ArrayList<>(round.size());
        round.forEach(write -> records.add(write.record()));
        // Checksums have a fixed size, so the summary's size is known before them.
        buffer.clear()
                .position(Summary.of(position, lastRound, copy.remaining(), records, salt)
                        .bytes());
        int copyBytes = copy.remaining();
        buffer.put(copy);
        for (int i = 0; i < round.size(); i++) {
            LogEntryProto payload = round.get(i).payload();
            if (payload != null) {
                int at = buffer.position();
                CodedOutputStream out = CodedOutputStream.newInstance(buffer);
                payload.writeTo(out);
                out.flush();
                records.set(i, records.get(i).withCrc(Crc32c.of(buffer, at, buffer.position() - at)));
            }
        }
        Summary summary = Summary.of(position, lastRound, copyBytes, records, salt);
        buffer.put(WalFile.zeros(WalFile.padded(buffer.position()) - buffer.position()));
        buffer.flip().put(0, summary.stored(), 0, summary.bytes());
        return summary;
    }

    private void store() throws IOException {
        WalFile target = requireNonNull(file);
        long began = System.nanoTime();
        file = null;
        try {
            target.write(buffer, WalFiles.offsetOf(position), geometry.fileBytes());
        } catch (IOException failure) {
            file = DiskFullErrors.isCauseOf(failure) ? target : null;
            throw failure;
        }
        target.sync();
        file = target;
        syncNanos.accept(System.nanoTime() - began);
    }

    /** Applies all records before it notifies any member, so that the state is that of the round whatever they do. */
    private void apply(List<Write> round, Summary summary) {
        long at = summary.payloadPosition();
        for (int i = 0; i < round.size(); i++) {
            Write write = round.get(i);
            WalRecord record = summary.records().get(i);
            Slot slot = record.action().hasPayload() ? new Slot(record, at, write.pointer()) : null;
            if (slot != null && write.log != null) {
                cache(slot, requireNonNull(write.entry));
            }
            members.apply(record, slot);
            at += record.bytes();
        }
        for (Write write : round) {
            if (write.log != null) {
                write.log.stored(write);
            }
            write.durable.complete(write.record().index());
        }
    }

    private void cache(Slot slot, LogEntryProto entry) {
        slot.cached = entry;
        int bytes = WalFile.padded(entry.getSerializedSize()); // which also bounds the number of small entries
        cached.add(new Cached(slot, bytes));
        cachedBytes += bytes;
        while (cachedBytes > CACHED_BYTES_MAX) {
            Cached oldest = cached.remove();
            oldest.slot().cached = null;
            cachedBytes -= oldest.bytes();
        }
    }

    /**
     * Returns whether damage to the last round would be taken for a torn write and lose something. A later round or a
     * manifest shows that it was complete.
     */
    boolean needsSeal() {
        return isAheadOfManifest() && lastRound == lastChange;
    }

    /** Returns the position of the last round with more than commit indexes, or -1. Those can be learned again. */
    long lastChange() {
        return lastChange;
    }

    boolean isAheadOfManifest() {
        return lastRound != savedRound;
    }

    /** Writes the manifest, and then frees the files before a number. No member may have an entry in them. */
    void saveManifest(long firstFile) throws IOException {
        List<MemberState.Saved> saved =
                members.all().stream().map(MemberState::save).toList();
        manifests.write(new Manifest(++sequence, salt, firstFile, lastRound, position, members.lastNumber(), saved));
        savedRound = lastRound;
        files.freeBefore(firstFile, geometry.files());
    }
}

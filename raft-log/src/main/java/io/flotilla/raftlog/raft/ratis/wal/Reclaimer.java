package io.flotilla.raftlog.raft.ratis.wal;

import io.flotilla.raftlog.raft.ratis.wal.MemberState.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Frees the oldest quarter of the files when the log is nearly full. A quarter earlier it requests checkpoints from the
 * members that have committed entries there. It copies only the entries that are still needed: uncommitted ones, and
 * those of members that are closed or take no checkpoint.
 *
 * <p>Threading: confined to the writer.
 */
final class Reclaimer {
    /** Writes wait for checkpoints until none has completed for this long. The entries are then copied instead. */
    private static final Duration STALL_MAX = Duration.ofSeconds(2);

    private record Awaited(MemberState member, MemberLog log, long index) {
        boolean isDone() {
            return member.checkpointed() >= index || !log.isOpen();
        }
    }

    private final WalFiles files;
    private final Members members;
    private final RoundWriter rounds;
    private final Geometry geometry;
    private final LongSupplier nanoTime;
    private final Queue<Awaited> awaited = new ArrayDeque<>();
    private boolean requested;
    private long progressNanos;

    Reclaimer(WalFiles files, Members members, RoundWriter rounds, Geometry geometry, LongSupplier nanoTime) {
        this.files = files;
        this.members = members;
        this.rounds = rounds;
        this.geometry = geometry;
        this.nanoTime = nanoTime;
    }

    /** Requests the checkpoints that the next pass needs, if it is near. Repeat it: a member may have lagged. */
    void requestCheckpoints() {
        if (files.count() < geometry.filesFor(true) - geometry.filesPerReclaim()) {
            return;
        }
        if (awaited.removeIf(Awaited::isDone) || !requested) {
            progressNanos = nanoTime.getAsLong();
        }
        requested = true;
        awaited.clear();
        long limit = WalFiles.startOf(files.first() + geometry.filesPerReclaim());
        for (MemberState member : members.all()) {
            MemberLog log = member.log;
            long index =
                    member.lastIndexOf(member.checkpointed() + 1, member.committed() + 1, slot -> slot.isBefore(limit));
            if (index >= 0 && log != null && log.requestCheckpoint()) {
                awaited.add(new Awaited(member, log, index));
            }
        }
    }

    /** Returns whether the newest file is the last one that proposals may use. */
    boolean isDue() {
        return files.count() >= geometry.filesFor(true);
    }

    /** Returns whether all requested checkpoints are durable. */
    boolean isReady() {
        if (!requested) {
            requestCheckpoints();
        }
        while (!awaited.isEmpty() && awaited.element().isDone()) {
            awaited.remove();
            progressNanos = nanoTime.getAsLong();
        }
        return awaited.isEmpty();
    }

    boolean isStalled() {
        return nanoTime.getAsLong() - progressNanos >= STALL_MAX.toNanos();
    }

    /** Frees the oldest files. The current round must be empty. */
    void run() throws IOException {
        long firstKept = files.first() + geometry.filesPerReclaim();
        List<Entry> needed = new ArrayList<>();
        members.all().forEach(member -> needed.addAll(member.vacate(WalFiles.startOf(firstKept))));
        needed.sort(Comparator.comparingLong(entry -> entry.slot().position));
        boolean unwritten = false;
        for (Entry entry : needed) {
            Write copy;
            try {
                copy = copyOf(entry);
            } catch (IOException unreadable) {
                entry.member().lose(entry, unreadable);
                continue;
            }
            if (unwritten && !rounds.fits(copy.record())) {
                rounds.write();
            }
            if (!rounds.fits(copy.record())) {
                freeBefore(WalFiles.numberOf(entry.slot().position));
                rounds.roll();
            }
            rounds.add(copy);
            unwritten = true;
        }
        if (unwritten) {
            rounds.write();
        }
        freeBefore(firstKept);
        requested = false;
        requestCheckpoints();
    }

    private Write copyOf(Entry entry) throws IOException {
        Slot slot = entry.slot();
        LogEntryProto pointer = slot.pointer;
        LogEntryProto payload =
                pointer != null ? pointer : LogEntryProto.parseFrom(files.read(slot.position, slot.bytes, slot.crc));
        Write copy = new Write(null, WalRecord.Action.COPY, entry.member().number, payload);
        if (pointer != null) {
            copy.pointTo(pointer);
        }
        return copy;
    }

    private void freeBefore(long number) throws IOException {
        if (number > files.first()) {
            rounds.saveManifest(number);
        }
    }
}

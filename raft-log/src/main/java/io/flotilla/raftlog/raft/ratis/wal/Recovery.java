package io.flotilla.raftlog.raft.ratis.wal;

import static java.util.Objects.requireNonNull;

import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.raft.ratis.wal.WalRecord.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds the members' state from the manifest and the files. A damaged payload costs its entry, and a damaged summary
 * nothing while its copy is intact. Only if both copies of a summary after the manifest are lost is it unknown whose
 * records it had, and all members count as damaged.
 */
final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

    /**
     * Where the log continues.
     *
     * @param lastRound the position of the last round, -1 for none
     * @param summary its summary, if that is intact
     * @param next the position of the next round
     */
    record End(long lastRound, @Nullable Summary summary, long next) {}

    /** A summary with the slots of its entries, in order. */
    private record Found(Summary summary, List<Slot> slots) {}

    private final Manifest manifest;
    private final WalFiles files;
    private final Members members;
    private @Nullable Summary replayed;

    /** The newest round. It is replayed once the next shows that its write had succeeded. */
    private @Nullable Found pending;

    private Recovery(Manifest manifest, WalFiles files, Members members) {
        this.manifest = manifest;
        this.files = files;
        this.members = members;
    }

    /**
     * @param members as the manifest has them
     * @param watermark the position of a round that was durable, or -1
     */
    static End run(Manifest manifest, WalFiles files, Members members, long watermark) throws IOException {
        Recovery recovery = new Recovery(manifest, files, members);
        for (Map.Entry<Long, WalFile> file : files.inUse().entrySet()) {
            recovery.scan(WalFiles.startOf(file.getKey()), file.getValue().readAll());
        }
        return recovery.finish(watermark);
    }

    private void scan(long start, ByteBuffer content) throws IOException {
        for (int at = 0; at < content.limit(); ) {
            Summary summary = Summary.at(content, at, manifest.salt());
            if (summary == null || summary.position() != start + at) { // or it is left from the file's previous use
                at += WalFile.BLOCK_BYTES;
                continue;
            }
            long seen = pending == null
                    ? WalFiles.startOf(files.first()) - 1
                    : pending.summary().position();
            Summary copy = summary.previous() > seen && summary.copyBytes() > 0
                    ? Summary.at(content, at + summary.bytes(), manifest.salt())
                    : null;
            if (copy != null && copy.position() == summary.previous()) {
                LOG.warn("read the damaged summary of the write-ahead log at {} from its copy", place(copy.position()));
                accept(locate(copy, start, content));
            }
            accept(locate(summary, start, content));
            at = WalFiles.offsetOf(summary.end());
        }
    }

    private Found locate(Summary summary, long start, ByteBuffer content) throws IOException {
        List<Slot> slots = new ArrayList<>();
        long position = summary.payloadPosition();
        for (WalRecord record : summary.records()) {
            if (record.action().hasPayload()) {
                ByteBuffer payload = payloadOf(record, position, start, content);
                boolean isPointer = payload != null && record.kind() == Kind.POINTER;
                slots.add(
                        payload == null
                                ? Slot.lost(record.term())
                                : new Slot(record, position, isPointer ? LogEntryProto.parseFrom(payload) : null));
                position += record.bytes();
            }
        }
        return new Found(summary, slots);
    }

    /** Returns null if the payload is damaged. */
    private @Nullable ByteBuffer payloadOf(WalRecord record, long position, long start, ByteBuffer content) {
        if (position < start) {
            try {
                return files.read(position, record.bytes(), record.crc());
            } catch (IOException damaged) {
                return null;
            }
        }
        int at = WalFiles.offsetOf(position);
        return at + record.bytes() <= content.limit() && Crc32c.of(content, at, record.bytes()) == record.crc()
                ? content.slice(at, record.bytes())
                : null;
    }

    private void accept(Found round) {
        long previous = round.summary().previous();
        if (pending != null && pending.summary().position() <= previous) {
            replay(pending);
        }
        if (previous > lastRound()) {
            lostUpTo(previous);
        }
        pending = round;
    }

    private void lostUpTo(long position) {
        LOG.error(
                "group commits of the write-ahead log up to {} are lost, so no member can be trusted", place(position));
        members.all().forEach(MemberState::markDamaged);
    }

    private long lastRound() {
        return Math.max(manifest.lastRound(), replayed == null ? -1 : replayed.position());
    }

    private void replay(Found round) {
        boolean isInManifest = round.summary().position() <= manifest.lastRound();
        int entries = 0;
        for (WalRecord record : round.summary().records()) {
            Slot slot = record.action().hasPayload() ? round.slots().get(entries++) : null;
            if (!isInManifest) {
                members.apply(record, slot);
            } else if (slot != null) {
                members.of(record.member()).ifPresent(member -> member.relocate(record.index(), slot));
            }
        }
        long damaged = round.slots().stream().filter(Slot::isLost).count();
        if (damaged > 0) {
            LOG.warn(
                    "{} entries of the write-ahead log at {} are damaged; check its disk",
                    damaged,
                    place(round.summary().position()));
        }
        replayed = round.summary();
    }

    private End finish(long watermark) throws IOException {
        long next = manifest.end();
        if (pending != null) {
            next = Math.max(next, finish(pending, watermark));
        }
        if (!files.inUse().isEmpty()) {
            next = Math.max(next, WalFiles.startOf(files.inUse().lastKey()));
        }
        if (watermark > lastRound()) {
            lostUpTo(watermark);
            return new End(watermark, null, Math.max(next, WalFiles.startOf(WalFiles.numberOf(watermark) + 1)));
        }
        boolean hasSummary = replayed != null && replayed.position() == lastRound();
        return new End(lastRound(), hasSummary ? replayed : null, next);
    }

    /** Keeps or discards the last round as a whole, and returns the position at which the log continues. */
    private long finish(Found last, long watermark) throws IOException {
        Summary summary = last.summary();
        boolean mayBeTorn = summary.position() > Math.max(manifest.lastRound(), watermark);
        boolean isTorn = mayBeTorn && last.slots().stream().anyMatch(Slot::isLost);
        if (isTorn && files.isReadOnly()) {
            return summary.position();
        }
        if (mayBeTorn && !files.isReadOnly()) {
            WalFile file = requireNonNull(files.inUse().get(WalFiles.numberOf(summary.position())));
            int offset = WalFiles.offsetOf(summary.position());
            if (isTorn) {
                // Erased, because a later torn write with the same payloads could complete it.
                file.overwrite(WalFile.zeros(Summary.HEADER_BYTES), offset);
                LOG.info("discarded the torn last write of the write-ahead log at {}", place(summary.position()));
                return summary.position();
            }
            // Written again, because the last process may have ended before its sync or after a failed one.
            ByteBuffer content = file.readAll();
            int end = Math.min(content.limit(), WalFiles.offsetOf(summary.end()));
            file.overwrite(content.slice(offset, end - offset), offset);
        }
        replay(last);
        return summary.end();
    }

    private static String place(long position) {
        return "byte " + WalFiles.offsetOf(position) + " of file " + WalFiles.numberOf(position);
    }
}

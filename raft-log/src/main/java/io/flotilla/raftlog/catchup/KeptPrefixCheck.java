package io.flotilla.raftlog.catchup;

import static java.nio.file.StandardOpenOption.READ;

import io.flotilla.raftlog.catchup.plan.KnownPrefix;
import io.flotilla.raftlog.catchup.plan.SegmentSummary;
import io.flotilla.raftlog.io.DiskFile;
import io.flotilla.raftlog.raft.DivergedMember;
import io.flotilla.raftlog.segment.SegmentVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/**
 * Checks that the prefix which a catch-up keeps without checksums belongs to the source's history. Two histories differ from
 * some batch to their end, in the batches' epochs, producers, timestamps and checksums, so only the end is compared.
 */
final class KeptPrefixCheck {
    private static final int COMPARED_BYTES_MAX = 64 << 10;

    private KeptPrefixCheck() {}

    /** @throws DivergedMember if the local segments have other sizes or end in other bytes than the source's */
    static void require(Path directory, ReplicaSource.Offer offer) throws IOException {
        KnownPrefix known = offer.manifest().known();
        List<Long> local = StagedReplica.segmentsIn(directory);
        if (known.isNone() || local.isEmpty()) {
            return;
        }
        List<SegmentSummary> kept = offer.manifest().segments().stream()
                .filter(segment -> segment.baseOffset() >= local.get(0) && segment.baseOffset() < known.endOffset())
                .toList();
        for (int i = 0; i < kept.size(); i++) {
            SegmentSummary segment = kept.get(i);
            long base = segment.baseOffset();
            Path file = directory.resolve(SegmentVerifier.nameOf(base));
            int bytes = known.covers(base) ? segment.bytes() : known.endIn(base);
            boolean fits = Collections.binarySearch(local, base) >= 0
                    && (known.covers(base) ? Files.size(file) == bytes : segment.bytes() >= bytes);
            if (!fits || (i == kept.size() - 1 && !hasSameEnd(file, offer, base, bytes))) {
                throw new DivergedMember(
                        offer.origin(), "their records differ between offsets " + base + " and " + known.endOffset());
            }
        }
    }

    private static boolean hasSameEnd(Path file, ReplicaSource.Offer offer, long base, int end) throws IOException {
        try (DiskFile own = DiskFile.open(file, READ)) {
            for (int at = Math.max(0, end - COMPARED_BYTES_MAX); at < end; ) {
                ByteBuffer there = offer.read(base, at, end - at);
                if (!there.hasRemaining()) {
                    throw new IOException(offer.origin() + " returned no bytes of segment " + base + " at " + at);
                }
                ByteBuffer here = ByteBuffer.allocate(there.remaining());
                own.read(here, at);
                if (!here.flip().equals(there)) {
                    return false;
                }
                at += there.remaining();
            }
        }
        return true;
    }
}

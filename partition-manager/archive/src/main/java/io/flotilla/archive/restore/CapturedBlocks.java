package io.flotilla.archive.restore;

import io.flotilla.archive.format.ArchiveObjects;
import io.flotilla.archive.format.VerifiedBatches;
import io.flotilla.archive.store.DamagedObject;
import io.flotilla.archive.store.StoreException;
import io.flotilla.archive.v1.Block;
import io.flotilla.archive.v1.CapturedFile;
import io.flotilla.archive.v1.PackExtent;
import io.flotilla.raftlog.archive.ArchivedRange;
import io.flotilla.raftlog.partition.state.Checkpoint;
import io.flotilla.raftlog.segment.CorruptLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads the batches of a capture in order, and verifies all their checksums and offsets. Threading: confined to one thread, which blocks. */
public final class CapturedBlocks {
    /** Receives each block. */
    public interface Visitor {
        /** Returns whether to continue. */
        boolean visit(long segmentBase, int position, VerifiedBatches batches) throws IOException;
    }

    private final ArchiveObjects objects;
    private final Checkpoint checkpoint;
    private final Visitor visitor;
    private long offset;

    private CapturedBlocks(ArchiveObjects objects, Checkpoint checkpoint, long fromOffset, Visitor visitor) {
        this.objects = objects;
        this.checkpoint = checkpoint;
        this.visitor = visitor;
        this.offset = fromOffset;
    }

    /**
     * Returns whether it has reached the end.
     *
     * @param fromOffset the start of a block, or 0 for the first one
     */
    public static boolean read(
            ArchiveObjects objects, ArchiveObjects.Captured capture, long fromOffset, Visitor visitor)
            throws IOException {
        Checkpoint checkpoint = capture.checkpoint();
        CapturedBlocks blocks = new CapturedBlocks(objects, checkpoint, fromOffset, visitor);
        if (!blocks.readRanges(checkpoint.archive().ranges()) || !blocks.readFiles(capture.files())) {
            return false;
        }
        if (blocks.offset < checkpoint.end().endOffset()
                && checkpoint.logStartOffset() < checkpoint.end().endOffset()) {
            throw new StoreException("the capture of partition " + checkpoint.partition() + " ends at offset "
                    + blocks.offset + " instead of " + checkpoint.end().endOffset() + "; use another point");
        }
        return true;
    }

    private boolean readRanges(List<ArchivedRange> ranges) throws IOException {
        for (ArchivedRange range : ranges) {
            if (range.endOffset() > offset
                    && !(range.isPage()
                            ? readRanges(checkpoint.archive().retained(objects.page(range)))
                            : readSegment(range))) {
                return false;
            }
        }
        return true;
    }

    private boolean readSegment(ArchivedRange segment) throws IOException {
        for (Block block : objects.footer(segment).getBlocksList()) {
            if (block.getEndOffset() > offset
                    && !visit(
                            segment.key(),
                            segment.baseOffset(),
                            block.getPosition(),
                            block.getBaseOffset(),
                            objects.block(segment, block))) {
                return false;
            }
        }
        return true;
    }

    private boolean readFiles(List<CapturedFile> files) throws IOException {
        for (CapturedFile file : files) {
            int position = 0;
            for (PackExtent extent : file.getExtentsList()) {
                if (extent.getEndOffset() > offset
                        && !visit(
                                extent.getPack(),
                                file.getBaseOffset(),
                                position,
                                extent.getBaseOffset(),
                                objects.extent(extent))) {
                    return false;
                }
                position += extent.getLength();
            }
        }
        return true;
    }

    private boolean visit(String key, long segmentBase, int position, long baseOffset, ByteBuffer bytes)
            throws IOException {
        if (baseOffset > Math.max(offset, checkpoint.logStartOffset())) {
            throw new DamagedObject(
                    key,
                    "continues partition " + checkpoint.partition() + " at offset " + baseOffset + " instead of "
                            + offset);
        }
        VerifiedBatches batches;
        try {
            batches = VerifiedBatches.of(bytes, baseOffset);
        } catch (CorruptLog corrupt) {
            throw new DamagedObject(key, "is corrupt: " + corrupt.getMessage());
        }
        offset = batches.endOffset();
        return visitor.visit(segmentBase, position, batches);
    }
}

package io.flotilla.archive.upload;

import io.flotilla.archive.context.Throttle;
import io.flotilla.archive.format.Envelope;
import io.flotilla.archive.format.VerifiedBatches;
import io.flotilla.archive.store.ObjectStore;
import io.flotilla.archive.v1.Abort;
import io.flotilla.archive.v1.Block;
import io.flotilla.archive.v1.Footer;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.archive.ArchivedRange;
import io.flotilla.raftlog.index.AbortedTransaction;
import io.flotilla.raftlog.io.Crc32c;
import io.flotilla.raftlog.segment.CorruptLog;
import io.flotilla.raftlog.segment.SegmentDescription;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;

/** A verified segment and its footer, as the content of an object. Its bytes are checked again each time that they are read. */
final class SegmentObject implements ObjectStore.Content {
    private final VerifiedBatches.Source file;
    private final SegmentDescription segment;
    private final Footer footer;
    private final ByteBuffer wrappedFooter;
    private final long firstTimestamp;
    private final ByteBuffer buffer;

    private SegmentObject(
            VerifiedBatches.Source file,
            SegmentDescription segment,
            Footer footer,
            long firstTimestamp,
            ByteBuffer buffer) {
        this.file = file;
        this.segment = segment;
        this.footer = footer;
        this.wrappedFooter = Envelope.wrap(footer);
        this.firstTimestamp = firstTimestamp;
        this.buffer = buffer;
    }

    /** @throws CorruptLog if the file is damaged */
    static SegmentObject verify(
            VerifiedBatches.Source file,
            SegmentDescription segment,
            List<AbortedTransaction> aborted,
            Throttle throttle)
            throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Math.min(VerifiedBatches.BLOCK_BYTES, segment.bytes()));
        Footer.Builder footer = Footer.newBuilder();
        long firstTimestamp = RecordBatch.NO_TIMESTAMP;
        long offset = segment.baseOffset();
        for (int position = 0; position < segment.bytes(); ) {
            VerifiedBatches block = VerifiedBatches.read(file, position, segment.bytes(), offset, buffer);
            throttle.await(block.length());
            footer.addBlocks(Block.newBuilder()
                    .setBaseOffset(offset)
                    .setEndOffset(block.endOffset())
                    .setPosition(position)
                    .setLength(block.length())
                    .setCrc(block.crc())
                    .setMaxTimestamp(block.maxTimestamp()));
            firstTimestamp = position == 0 ? block.firstTimestamp() : firstTimestamp;
            position += block.length();
            offset = block.endOffset();
        }
        if (offset != segment.endOffset()) {
            throw new CorruptLog(
                    "segment " + segment.baseOffset() + " ends at " + offset + " instead of " + segment.endOffset());
        }
        aborted.forEach(abort -> footer.addAborts(Abort.newBuilder()
                .setProducerId(abort.producerId())
                .setFirstOffset(abort.firstOffset())
                .setMarkerOffset(abort.markerOffset())));
        return new SegmentObject(file, segment, footer.build(), firstTimestamp, buffer);
    }

    Footer footer() {
        return footer;
    }

    ArchivedRange rangeAt(String key) {
        return new ArchivedRange(
                key,
                0,
                segment.baseOffset(),
                segment.endOffset(),
                segment.bytes(),
                wrappedFooter.remaining(),
                firstTimestamp,
                footer.getBlocksList().stream()
                        .mapToLong(Block::getMaxTimestamp)
                        .max()
                        .orElseThrow());
    }

    @Override
    public long bytes() {
        return (long) segment.bytes() + wrappedFooter.remaining();
    }

    /** The streams share a buffer, so only the latest one may be read. */
    @Override
    public InputStream open() throws IOException {
        return new SequenceInputStream(
                new Blocks(), ObjectStore.Content.of(wrappedFooter).open());
    }

    private final class Blocks extends InputStream {
        private final Iterator<Block> blocks = footer.getBlocksList().iterator();
        private ByteBuffer current = ByteBuffer.allocate(0);

        @Override
        public int read() throws IOException {
            return advance() ? Byte.toUnsignedInt(current.get()) : -1;
        }

        @Override
        public int read(byte[] target, int from, int length) throws IOException {
            if (!advance()) {
                return -1;
            }
            int count = Math.min(length, current.remaining());
            current.get(target, from, count);
            return count;
        }

        private boolean advance() throws IOException {
            if (!current.hasRemaining() && blocks.hasNext()) {
                Block block = blocks.next();
                int length = block.getLength();
                current = length <= buffer.capacity() ? buffer.slice(0, length) : ByteBuffer.allocate(length);
                file.read(current, block.getPosition());
                if (Crc32c.of(current.flip(), 0, length) != block.getCrc()) {
                    throw new CorruptLog(
                            "segment " + segment.baseOffset() + " changed after byte " + block.getPosition());
                }
            }
            return current.hasRemaining();
        }
    }
}

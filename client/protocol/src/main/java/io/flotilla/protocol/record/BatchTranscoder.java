package io.flotilla.protocol.record;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Writes the records of a validated batch again, in another encoding, with consecutive offset deltas and without record
 * attributes. The records are streamed, so the memory that it needs is that of the result and the two codecs.
 */
final class BatchTranscoder {
    private static final int BUFFER_BYTES = 16 * 1024;
    /** Length, attributes and the two deltas of a record. */
    private static final int PREFIX_BYTES_MAX = 5 + 1 + 10 + 5;

    private BatchTranscoder() {}

    /**
     * Returns the batch in the encoding, or empty if that has more than {@code bytesMax} bytes.
     *
     * @param inflatedBytes the size of its records when decompressed
     */
    static Optional<RecordBatch> transcode(
            RecordBatch source, BatchRules.Encoding encoding, long inflatedBytes, int bytesMax) {
        Output output = new Output(source, bytesMax);
        byte[] prefix = new byte[PREFIX_BYTES_MAX];
        try (RecordCursor cursor =
                        RecordCursor.open(source, inflatedBytes, false).ignoringAttributes();
                OutputStream records = new BufferedOutputStream(
                        RecordCodec.compressing(encoding, inflatedBytes, output), BUFFER_BYTES)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int index = 0; !output.overflowed && cursor.advance(); index++) {
                long timestampDelta = cursor.timestampMillis() - source.baseTimestamp();
                long length = 1L + Varint.sizeOf(timestampDelta) + Varint.sizeOf(index) + cursor.bytesLeft();
                int at = Varint.write(length, prefix, 0);
                prefix[at++] = 0;
                records.write(prefix, 0, Varint.write(index, prefix, Varint.write(timestampDelta, prefix, at)));
                cursor.copyRest(records, buffer);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException("compressing into memory failed", impossible);
        }
        return output.overflowed ? Optional.empty() : Optional.of(output.toBatch(encoding.codec()));
    }

    /** Collects the new batch. Past the limit it discards what it gets, so that the codec can still be closed. */
    private static final class Output extends OutputStream {
        private final int bytesMax;
        private byte[] bytes;
        private int size = RecordBatch.HEADER_BYTES;
        private boolean overflowed;

        Output(RecordBatch source, int bytesMax) {
            this.bytesMax = bytesMax;
            this.bytes = new byte[source.sizeInBytes()];
            source.buffer().get(bytes, 0, RecordBatch.HEADER_BYTES);
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] more, int offset, int length) {
            overflowed |= length > bytesMax - size;
            if (overflowed) {
                return;
            }
            if (size + length > bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(bytesMax, 2L * (size + length)));
            }
            System.arraycopy(more, offset, bytes, size, length);
            size += length;
        }

        RecordBatch toBatch(Compression codec) {
            ByteBuffer batch = ByteBuffer.wrap(Arrays.copyOf(bytes, size));
            batch.putInt(RecordBatch.LENGTH_AT, size - RecordBatch.LENGTH_OVERHEAD_BYTES)
                    .putShort(RecordBatch.ATTRIBUTES_AT, (short)
                            (codec.id() | (batch.getShort(RecordBatch.ATTRIBUTES_AT) & RecordBatch.TRANSACTIONAL_BIT)))
                    .putInt(RecordBatch.CRC_AT, RecordBatch.crcOf(batch));
            return RecordBatch.at(batch, 0);
        }
    }
}

package io.flotilla.client.consumer;

import java.nio.ByteBuffer;

/**
 * Batches that were received and that {@code poll} has not yet returned.
 *
 * @param epoch the cursor's epoch when they arrived
 * @param progress the progress before them; they begin at its fetch offset
 * @param endOffset the next offset to read after them
 * @param from the stream whose credit they hold
 */
record BufferedChunk(
        Cursor cursor, long epoch, ByteBuffer batches, ReadProgress progress, long endOffset, BrokerStream from) {
    /** Returns the first offset to decode. */
    long startOffset() {
        return progress.fetchOffset();
    }

    /** Records that end before this offset have already been returned. */
    long returnFrom() {
        return progress.returnFrom();
    }

    int sizeInBytes() {
        return batches.remaining();
    }

    /** Returns whether the chunk is still wanted; a seek or a pause makes it stale. */
    boolean isCurrent() {
        return cursor.epoch() == epoch;
    }
}

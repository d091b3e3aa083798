package io.flotilla.client.consumer;

/**
 * The immutable offsets of one partition's read. The application has the records before {@code position}, the broker
 * has sent those before {@code fetchOffset}, and the rest is buffered. The offsets are only meaningful together, so a
 * seek or a reset replaces all of them.
 *
 * @param resetCount how often the position was reset automatically; a value that was incomplete before a reset is not
 *     completed after it
 * @param topicId the id of the offsets' topic, 32 hexadecimal digits, since the topic may be recreated; empty until it
 *     is known
 * @param position the offset of the next record that {@code poll} returns
 * @param fetchOffset the offset of the next record from the broker
 * @param returnFrom records that end before this offset have already been returned
 * @param chunksBuffered the number of chunks between the position and the fetch offset
 */
record ReadProgress(
        int resetCount, String topicId, long position, long fetchOffset, long returnFrom, int chunksBuffered) {
    ReadProgress {
        if (position > fetchOffset) {
            throw new IllegalArgumentException(
                    "records are returned up to " + position + " but were received only up to " + fetchOffset);
        }
    }

    /** Returns the progress at the start of a read. */
    static ReadProgress from(int number, String topicId, long readFrom, long returnFrom) {
        return new ReadProgress(number, topicId, readFrom, readFrom, returnFrom, 0);
    }

    /** Returns a copy with the topic id, once that is known. */
    ReadProgress withTopicId(String foundTopicId) {
        return new ReadProgress(resetCount, foundTopicId, position, fetchOffset, returnFrom, chunksBuffered);
    }

    /** Returns the progress after a chunk that ends before {@code nextOffset} has arrived. */
    ReadProgress buffered(long nextOffset) {
        return new ReadProgress(resetCount, topicId, position, nextOffset, returnFrom, chunksBuffered + 1);
    }

    /** Returns the progress after the records before {@code offset} were returned. */
    ReadProgress returnedUpTo(long offset) {
        return new ReadProgress(resetCount, topicId, offset, fetchOffset, returnFrom, chunksBuffered);
    }

    /** Returns the progress after a chunk has left the buffer. */
    ReadProgress released() {
        return new ReadProgress(resetCount, topicId, position, fetchOffset, returnFrom, chunksBuffered - 1);
    }

    /** Returns the progress after the buffered chunks were dropped, so that they are fetched again. */
    ReadProgress dropped() {
        return from(resetCount, topicId, position, returnFrom);
    }
}

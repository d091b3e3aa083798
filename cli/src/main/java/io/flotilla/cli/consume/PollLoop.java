package io.flotilla.cli.consume;

import io.flotilla.client.TopicPartition;
import java.io.IOException;
import java.util.SortedMap;

/**
 * Polls records and prints them until a stop condition is met.
 *
 * <p>Threading: any thread may call {@link #stop()}; all other methods are confined to one thread.
 */
interface PollLoop {
    /**
     * Returns when the requested records are read, the loop is stopped, or the output pipe is closed.
     *
     * @throws IOException if the output cannot be written
     */
    void run() throws IOException;

    /** Makes {@link #run()} return after it has printed the records that it already fetched. */
    void stop();

    /** The number of records printed, excluding those whose write is known to have failed. */
    long recordsRead();

    /** The offset to resume from, for each partition from which a record was read. */
    SortedMap<TopicPartition, Long> nextOffsets();
}

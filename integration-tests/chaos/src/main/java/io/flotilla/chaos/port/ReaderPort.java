package io.flotilla.chaos.port;

import io.flotilla.chaos.history.PartitionName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Reads partitions from given offsets, as a consumer without a group. */
public interface ReaderPort extends AutoCloseable {
    /** Reads exactly these partitions from now on, each from its offset. */
    void assign(Map<PartitionName, Long> offsets);

    /** Reads an assigned partition from this offset next. */
    void seek(PartitionName partition, long offset);

    /**
     * Waits up to {@code timeout} for records; those of one partition come in order.
     *
     * @return none if there are none in time, or if the cluster does not respond
     * @throws OutOfRange if an offset is outside its partition; where several are assigned it is not known which
     */
    List<ReceivedRecord> poll(Duration timeout) throws OutOfRange;

    /** Returns the next offset to read, which also advances past compacted records; empty if it is not known now. */
    OptionalLong position(PartitionName partition);

    /** Returns and clears the last error that made a poll return nothing; empty if there was none. */
    String takeError();

    @Override
    void close();
}

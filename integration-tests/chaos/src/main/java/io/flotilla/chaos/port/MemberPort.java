package io.flotilla.chaos.port;

import io.flotilla.chaos.history.PartitionName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** A member of a consumer group. To let it crash, close the {@link ClientPort} it came from. */
public interface MemberPort extends AutoCloseable {
    /** The group's generation in which this member is; empty if the protocol tells none. */
    OptionalInt generation();

    /** Where a partition that was just assigned will be read next. */
    CallResult<Long> position(PartitionName partition);

    /** As {@link ReaderPort#poll}, of what the group gave to this member. */
    List<ReceivedRecord> poll(Duration timeout) throws OutOfRange;

    /** Reads an assigned partition from this offset next. */
    void seek(PartitionName partition, long offset);

    /** Commits next offsets of assigned partitions, and waits for the response. */
    CallResult<Boolean> commit(Map<PartitionName, Long> offsets);

    /** The same without waiting; the future completes normally. */
    CompletableFuture<CallResult<Boolean>> commitAsync(Map<PartitionName, Long> offsets);

    /** Leaves the group. */
    @Override
    void close();
}

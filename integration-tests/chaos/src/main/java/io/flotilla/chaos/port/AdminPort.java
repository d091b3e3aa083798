package io.flotilla.chaos.port;

import io.flotilla.chaos.history.PartitionName;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads and changes topics. Each call blocks up to the client's timeout. */
public interface AdminPort {
    CallResult<Boolean> create(String topic, int partitions, int replicas, Map<String, String> settings);

    /** Deletes a topic and its records for good. */
    CallResult<Boolean> delete(String topic);

    CallResult<Boolean> alter(String topic, Map<String, String> settings);

    /** A topic's own settings as of some moment during the call; an OK with nothing inside means that there is no topic. */
    CallResult<Optional<Map<String, String>>> describe(String topic);

    /** Offset of the first record that can be read. */
    CallResult<Long> logStart(PartitionName partition);

    /** First offset not yet committed; it covers every record acknowledged before the call. */
    CallResult<Long> logEnd(PartitionName partition);

    /** Deletes the records before an offset, and answers the log start offset afterwards. */
    CallResult<Long> trim(PartitionName partition, long offset);

    /** What a group has committed for a partition; empty if nothing. */
    CallResult<OptionalLong> committed(String group, PartitionName partition);
}

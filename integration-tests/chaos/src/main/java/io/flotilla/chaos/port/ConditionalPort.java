package io.flotilla.chaos.port;

import io.flotilla.chaos.history.PartitionName;
import java.util.List;

/**
 * Makes conditional appends.
 *
 * <p>Threading: safe.
 */
public interface ConditionalPort {
    /**
     * Appends values with one key atomically, if the partition ends at the expected offset. A refusal for that reason is a response, so its
     * outcome is OK.
     */
    CallResult<Response> appendAt(PartitionName partition, long expectedEndOffset, byte[] key, List<byte[]> values);

    /** @param endOffset where the partition ended after the append or at the refusal */
    record Response(boolean appended, long endOffset) {}
}

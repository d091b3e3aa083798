package io.flotilla.chaos.port;

import io.flotilla.chaos.history.PartitionName;
import io.flotilla.protocol.record.RecordHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record that was read. Its arrays are not copied.
 *
 * @param timestampMillis as the broker stored it
 * @param tombstoneId the value of the header {@link ProducerPort#TOMBSTONE_HEADER}, if the record has it
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ReceivedRecord(
        PartitionName partition,
        long offset,
        long timestampMillis,
        byte @Nullable [] key,
        byte @Nullable [] value,
        byte @Nullable [] tombstoneId) {
    /** Returns the value of the header {@link ProducerPort#TOMBSTONE_HEADER}, or null. */
    public static byte @Nullable [] tombstoneIdIn(List<RecordHeader> headers) {
        for (RecordHeader header : headers) {
            if (header.key().equals(ProducerPort.TOMBSTONE_HEADER)) {
                return header.value();
            }
        }
        return null;
    }
}

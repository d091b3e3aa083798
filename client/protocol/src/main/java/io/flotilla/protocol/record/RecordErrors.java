package io.flotilla.protocol.record;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The records for which a batch was rejected. It is the cause of the batch's INVALID_RECORD error. */
public final class RecordErrors extends Exception {
    /** Further records are not listed, so that the response stays small. */
    public static final int LISTED_MAX = 10_000;

    private static final long serialVersionUID = 1L;

    private final transient List<RecordError> listed = new ArrayList<>();
    private boolean hasInvalidTimestamp;

    /** @param index the record's position in its batch, from 0 */
    public record RecordError(int index, String message) {}

    RecordErrors() {
        super("the batch has invalid records", null, false, false);
    }

    void addMissingKey(int index) {
        if (listed.size() < LISTED_MAX) {
            add(index, "has no key, and the topic is compacted; give every record a key");
        }
    }

    void addOutOfRange(int index, long timestampMillis, BatchRules.Timestamps allowed) {
        hasInvalidTimestamp = true;
        if (listed.size() < LISTED_MAX) {
            add(
                    index,
                    "has timestamp " + timestampMillis + ", which is out of range [" + allowed.min() + ", "
                            + allowed.max()
                            + "]; check the producer's clock, or raise message.timestamp.before.max.ms or .after.max.ms");
        }
    }

    void addLogAppendTime(int index) {
        hasInvalidTimestamp = true;
        if (listed.size() < LISTED_MAX) {
            add(index, "has the timestamp type LogAppendTime, which only brokers set; send CreateTime");
        }
    }

    private void add(int index, String problem) {
        listed.add(new RecordError(index, "record " + index + " " + problem));
    }

    /** Returns the batch's error, which names the first record. */
    Refused toFailure() {
        RecordError first = listed.get(0);
        return new Refused(
                ErrorCode.INVALID_RECORD,
                first.message(),
                Map.of("offset_delta", Integer.toString(first.index())),
                this);
    }

    /** Returns the first {@link #LISTED_MAX} errors, in the order of the records. */
    public List<RecordError> listed() {
        return List.copyOf(listed);
    }

    public boolean hasInvalidTimestamp() {
        return hasInvalidTimestamp;
    }
}

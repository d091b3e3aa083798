package io.flotilla.raftlog.compaction;

import io.flotilla.protocol.record.StoredRecord;
import java.util.Optional;
import java.util.UUID;

/**
 * Identifies a record as one part of a value that an SDK has split. {@code client/java/README.md} describes the header.
 */
public record ValuePart(UUID series, int index, int count) {
    public static final String HEADER = "flotilla.part";
    private static final int HEADER_BYTES = 33;
    private static final byte VERSION = 1;

    /** An unreadable header counts as a part of a value that never ends: it is retained and supersedes nothing. */
    private static final ValuePart UNREADABLE = new ValuePart(new UUID(0, 0), -1, -1);

    public static Optional<ValuePart> of(StoredRecord record) {
        return record.header(HEADER)
                .map(fields -> fields.remaining() == HEADER_BYTES && fields.get() == VERSION
                        ? new ValuePart(new UUID(fields.getLong(), fields.getLong()), fields.getInt(), fields.getInt())
                        : UNREADABLE);
    }

    public boolean isLast() {
        return index == count - 1;
    }
}

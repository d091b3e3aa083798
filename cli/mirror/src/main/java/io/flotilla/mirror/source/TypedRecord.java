package io.flotilla.mirror.source;

import io.flotilla.protocol.record.LogRecord;

/** A record with the type of its timestamp, which is everything that a consumer sees of it except the leader epoch. */
public record TypedRecord(LogRecord record, boolean hasLogAppendTime) {
    public long offset() {
        return record.offset();
    }
}

package io.flotilla.mirror.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.flotilla.client.MirrorWriter;
import io.flotilla.mirror.compare.Difference;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordHeader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares the source's records from the target's last record up to the target's end. If the source has been truncated or replaced
 * since they were copied, it has other records there.
 *
 * <p>Threading: confined to one thread.
 */
final class TailCheck {
    private final long from;

    /** A digest, because thousands of partitions may wait with large records. */
    private Optional<HashCode> expected;

    private Optional<Difference> difference = Optional.empty();

    /** @param sourceStart the source's log start offset, at most the tail's end offset */
    TailCheck(MirrorWriter.Tail tail, long sourceStart) {
        Optional<LogRecord> last = tail.lastRecord().filter(record -> record.offset() >= sourceStart);
        this.expected = last.map(TailCheck::digestOf);
        this.from = last.map(LogRecord::offset).orElse(Math.max(sourceStart, tail.gapOffset()));
    }

    /** Returns the offset from which to read the source. */
    long from() {
        return from;
    }

    /** Adds a record of the source before the target's end. */
    void add(LogRecord record) {
        if (expected.isPresent() && record.offset() == from) {
            if (!expected.get().equals(digestOf(record))) {
                difference = Optional.of(new Difference(from, Difference.Kind.CONTENT));
            }
            expected = Optional.empty();
        } else if (difference.isEmpty()) {
            difference = Optional.of(new Difference(record.offset(), Difference.Kind.MISSING));
        }
    }

    /** Returns the result, once the source has been read up to the target's end. */
    Optional<Difference> difference() {
        return expected.isPresent() ? Optional.of(new Difference(from, Difference.Kind.SURPLUS)) : difference;
    }

    private static HashCode digestOf(LogRecord record) {
        Hasher hasher = Hashing.murmur3_128().newHasher().putLong(record.timestampMillis());
        put(hasher, record.key());
        put(hasher, record.value());
        for (RecordHeader header : record.headers()) {
            put(hasher, header.key().getBytes(UTF_8));
            put(hasher, header.value());
        }
        return hasher.hash();
    }

    private static void put(Hasher hasher, byte @Nullable [] field) {
        hasher.putInt(field == null ? -1 : field.length).putBytes(field == null ? new byte[0] : field);
    }
}

package io.flotilla.mirror.back;

import io.flotilla.client.CommittedOffset;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far a partition has been copied back. It is stored in the source, as a committed offset of {@link #GROUP}.
 *
 * @param topicId the id of the topic in this cluster
 * @param sharedEnd both logs have the same offsets before this one
 * @param offset an offset in this cluster
 * @param sourceOffset the offset in the source of the first record from {@code offset} on
 */
public record Bookmark(String topicId, long sharedEnd, long offset, long sourceOffset) {
    /** A mirror does not copy it, because of its underscores. */
    public static final String GROUP = "__flotilla-mirror-back";

    private static final Pattern METADATA = Pattern.compile("([0-9a-f]{32}) ([0-9]{1,18}) ([0-9]{1,18})");

    /** Returns empty if the offset is not a bookmark of this topic. */
    public static Optional<Bookmark> of(CommittedOffset stored, String topicId) {
        Matcher fields = METADATA.matcher(stored.metadata());
        return fields.matches() && fields.group(1).equals(topicId)
                ? Optional.of(new Bookmark(
                        topicId, Long.parseLong(fields.group(2)), Long.parseLong(fields.group(3)), stored.offset()))
                : Optional.empty();
    }

    public CommittedOffset stored() {
        return new CommittedOffset(sourceOffset, OptionalInt.empty(), topicId + " " + sharedEnd + " " + offset);
    }

    /** Returns the bookmark after the next record, which has this offset, has been copied. */
    Bookmark after(long recordOffset) {
        boolean shared = sharedEnd == offset && recordOffset == offset;
        return new Bookmark(topicId, shared ? recordOffset + 1 : sharedEnd, recordOffset + 1, sourceOffset + 1);
    }

    /** Returns whether a record has another offset in the source. */
    public boolean isShifted() {
        return offset != sourceOffset;
    }

    /**
     * Translates a position. The result skips no record. It is exact up to the shared end, after the last gap before this bookmark, and
     * between the bookmark and the next record.
     */
    public long translate(long position) {
        return position <= sharedEnd ? position : Math.max(sharedEnd, sourceOffset - Math.max(0, offset - position));
    }
}

package io.flotilla.protocol.error;

import java.util.Map;

/** A conditional append was rejected, because the partition does not end at the offset that it expects. */
public final class EndOffsetMismatch extends LogException {
    private static final long serialVersionUID = 1L;

    private final long expectedEndOffset;
    private final long endOffset;

    public EndOffsetMismatch(long expectedEndOffset, long endOffset) {
        super(
                ErrorCode.END_OFFSET_MISMATCH,
                "the partition ends at offset " + endOffset + ", not at " + expectedEndOffset
                        + "; read it up to its end, and append again if the records still apply",
                Map.of("expected_end_offset", Long.toString(expectedEndOffset), "end_offset", Long.toString(endOffset)),
                null);
        this.expectedEndOffset = expectedEndOffset;
        this.endOffset = endOffset;
    }

    public long expectedEndOffset() {
        return expectedEndOffset;
    }

    /** Returns the partition's end offset at the time of the check. */
    public long endOffset() {
        return endOffset;
    }
}

package io.flotilla.chaos.inject.helper;

import io.flotilla.metadata.group.CommittedOffset;

/** Makes a consumer skip a record when it fetches its committed offset. */
public class SkipRecordHelper extends CountingHelper {
    /** Returns the offset after the committed one. */
    public CommittedOffset behind(CommittedOffset committed) {
        hit("P8-start");
        return new CommittedOffset(
                committed.offset() + 1, committed.leaderEpoch(), committed.metadata(), committed.atMillis());
    }
}

package io.flotilla.raftlog.raft;

/**
 * The term and index of an entry in a Raft log.
 *
 * @param term the term of the leader that appended the entry
 * @param index starts at 0; {@link #NONE} precedes the first entry
 */
public record LogPosition(long term, long index) {
    public static final LogPosition NONE = new LogPosition(0, -1);

    public boolean isNone() {
        return index < 0;
    }
}

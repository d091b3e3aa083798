package io.flotilla.simulation.raft;

import io.flotilla.raftlog.raft.LogPosition;
import java.util.List;

/**
 * The entries that a member's state machine has made durable. They survive the member's restarts.
 *
 * <p>Threading: thread-safe.
 */
final class DurableEntries {
    /** @param fetched position at which the content came from another member, {@link LogPosition#NONE} for never */
    record Content(LogPosition position, List<AppliedEntry> entries, LogPosition fetched) {
        static final Content EMPTY = new Content(LogPosition.NONE, List.of(), LogPosition.NONE);
    }

    private Content content = Content.EMPTY;

    synchronized Content content() {
        return content;
    }

    synchronized void write(LogPosition position, List<AppliedEntry> entries) {
        if (position.index() > content.position().index()) {
            content = new Content(position, entries, content.fetched());
        }
    }

    synchronized void fetched(LogPosition position, List<AppliedEntry> entries) {
        if (position.index() > content.position().index()) {
            content = new Content(position, entries, position);
        }
    }
}

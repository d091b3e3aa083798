/**
 * Detects members whose histories conflict, which Raft rules out unless a disk has gone back in time (ADR 0040).
 *
 * <p>Until a follower has accepted an entry of the leader's term, the leader's requests carry a
 * {@code HistorySummary}. The follower's {@link
 * io.flotilla.raftlog.raft.ratis.history.HistoryCheck} compares it with its own log before Ratis sees the request.
 * {@code LogTerms} finds the {@code TermRange}s of a log for both sides.
 */
@NullMarked
package io.flotilla.raftlog.raft.ratis.history;

import org.jspecify.annotations.NullMarked;

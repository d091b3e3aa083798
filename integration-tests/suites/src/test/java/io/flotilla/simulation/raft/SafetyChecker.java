package io.flotilla.simulation.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.raftlog.raft.LogPosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks election safety and state machine safety across a group's members: one leader per term and one entry per
 * index.
 *
 * <p>Threading: thread-safe.
 */
final class SafetyChecker {
    @GuardedBy("this")
    private final Map<Long, Integer> leaderOfTerm = new HashMap<>();

    @GuardedBy("this")
    private final Map<Long, AppliedEntry> entryAt = new HashMap<>();

    @GuardedBy("this")
    private final List<String> violations = new ArrayList<>();

    RecordingStateMachine.Witness witnessOf(int node) {
        return new RecordingStateMachine.Witness() {
            @Override
            public void applied(AppliedEntry entry) {
                noteEntry(node, entry);
            }

            @Override
            public void led(long term) {
                noteLeader(node, term);
            }
        };
    }

    /** A node led in a term: it said so, or acknowledged an entry of it. */
    synchronized void noteLeader(int node, long term) {
        Integer before = leaderOfTerm.putIfAbsent(term, node);
        if (before != null && before != node) {
            violations.add("nodes " + before + " and " + node + " both led in term " + term);
        }
    }

    private synchronized void noteEntry(int node, AppliedEntry entry) {
        LogPosition position = entry.position();
        AppliedEntry before = entryAt.putIfAbsent(position.index(), entry);
        if (before != null && !before.equals(entry)) {
            violations.add("node " + node + " applied " + entry + " where another had " + before);
        }
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    /** All that any member ever applied, by index. */
    synchronized Map<Long, AppliedEntry> entries() {
        return Map.copyOf(entryAt);
    }

    synchronized int terms() {
        return leaderOfTerm.size();
    }

    /** Fails if anything was violated so far. */
    void check() {
        List<String> found = violations();
        if (!found.isEmpty()) {
            throw new AssertionError(String.join("\n", found));
        }
    }
}

package io.flotilla.suite.powerloss;

import io.flotilla.chaos.run.ElectionLines.Leadership;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks Raft's election safety property: a group has at most one leader in any term. */
final class ElectionSafetyChecker {
    private ElectionSafetyChecker() {}

    /** Counts the terms, over all groups, that had a leader. */
    static int terms(Collection<Leadership> reigns) {
        return leaders(reigns).size();
    }

    /** Returns a message for each term of a group that had more than one leader. */
    static List<String> violations(Collection<Leadership> reigns) {
        return leaders(reigns).entrySet().stream()
                .filter(term -> term.getValue().size() > 1)
                .map(term -> term.getKey() + " had the leaders " + term.getValue())
                .toList();
    }

    private static SortedMap<String, SortedSet<String>> leaders(Collection<Leadership> reigns) {
        SortedMap<String, SortedSet<String>> leaders = new TreeMap<>();
        reigns.forEach(reign -> leaders.computeIfAbsent(
                        "group " + reign.group() + " term " + reign.term(), term -> new TreeSet<>())
                .add(reign.leader()));
        return leaders;
    }
}

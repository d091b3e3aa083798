package io.flotilla.chaos.check.group;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.check.core.Violations;
import io.flotilla.chaos.check.log.PartitionHistory;
import io.flotilla.chaos.history.Event.Assigned;
import io.flotilla.chaos.history.Event.CommitInvoked;
import io.flotilla.chaos.history.Event.PositionSet;
import io.flotilla.chaos.history.Event.Revoked;
import io.flotilla.chaos.history.Records;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/** One group's state for one partition: its owners, what was read, and what was committed. */
final class GroupPartitionState {
    private static final int ASSIGNMENTS_KEPT_MAX = 256;

    /** A member's ownership of the partition. */
    private static final class Ownership {
        private final int generation;
        private final long committedThen;
        private boolean hasPosition;
        private long position = -1;

        private Ownership(int generation, long committedThen) {
            this.generation = generation;
            this.committedThen = committedThen;
        }
    }

    private final PartitionHistory partition;
    private final String group;
    private final Violations violations;
    private final Map<Integer, Ownership> owners = new HashMap<>();
    private final ArrayDeque<Assigned> assignments = new ArrayDeque<>();
    private final OffsetCoverage read = new OffsetCoverage();
    private boolean everCommitted;
    private long committed = -1;

    // For (b): the highest acknowledged commit of the generation.
    private int generation = -1;
    private int committer = -1;
    private long committedInGeneration = -1;

    GroupPartitionState(PartitionHistory partition, String group, Violations violations) {
        this.partition = partition;
        this.group = group;
        this.violations = violations;
    }

    void assigned(Assigned assigned) {
        owners.forEach((other, holding) -> {
            if (other != assigned.consumer() && holding.generation == assigned.generation()) {
                violate(
                        assigned.nanos(),
                        -1,
                        "(d) consumer " + assigned.consumer() + " got it in generation " + assigned.generation()
                                + " while consumer " + other + " had it");
            }
        });
        if (assignments.size() == ASSIGNMENTS_KEPT_MAX) {
            assignments.remove();
        }
        assignments.add(assigned);
        Ownership before = owners.get(assigned.consumer());
        var holding = new Ownership(assigned.generation(), committed);
        if (before != null) { // it goes on reading where it is
            holding.hasPosition = before.hasPosition;
            holding.position = before.position;
        }
        owners.put(assigned.consumer(), holding);
    }

    void revoked(Revoked revoked) {
        owners.remove(revoked.consumer());
    }

    void positionSet(PositionSet set) {
        if (set.consumer() == committer && set.offset() < committedInGeneration) {
            committedInGeneration = set.offset(); // it has sought back, and may commit so
        }
        Ownership holding = owners.get(set.consumer());
        if (holding == null) {
            return;
        }
        if (!holding.hasPosition) {
            checkStartPosition(set, holding);
        } else if (set.offset() > holding.position) { // it has sought, or was told that the records are gone
            read.add(holding.position, set.offset());
        }
        holding.hasPosition = true;
        holding.position = set.offset();
    }

    private void checkStartPosition(PositionSet set, Ownership holding) {
        if (set.offset() < holding.committedThen) {
            violate(
                    set.nanos(),
                    set.offset(),
                    "(e) consumer " + set.consumer() + " began at offset " + set.offset() + ", but "
                            + holding.committedThen + " was committed before it got the partition");
        }
        if (!everCommitted) { // nobody has promised anything: begin at the beginning, or at the end
            read.restart(set.offset());
        }
    }

    void polled(Records records) {
        long first = records.offset(0);
        if (!read.hasStart()) {
            read.restart(first);
        }
        long from = first;
        long next = first;
        for (int i = 0; i < records.size(); i++) {
            if (records.offset(i) != next) {
                read.add(from, next);
                from = records.offset(i);
            }
            next = records.offset(i) + 1;
        }
        read.add(from, next);
        for (Ownership holding : owners.values()) {
            if (holding.hasPosition && holding.position == first) {
                holding.position = next;
            }
        }
    }

    /** Returns what {@link #committed} compares with. */
    long commitInvoked(CommitInvoked commit) {
        everCommitted = true;
        committed = Math.min(committed, commit.offset()); // it may become so
        return commit.generation() == generation && commit.consumer() == committer ? committedInGeneration : -1;
    }

    void committed(CommitInvoked commit, long floor, long nanos) {
        checkZombie(commit, nanos);
        if (commit.offset() < floor && commit.generation() == generation && commit.offset() < committedInGeneration) {
            violate(
                    nanos,
                    commit.offset(),
                    "(b) consumer " + commit.consumer() + " committed " + commit.offset() + " after " + floor
                            + " in generation " + generation);
        }
        if (commit.generation() > generation || commit.consumer() != committer) {
            committedInGeneration = -1;
        }
        generation = commit.generation();
        committer = commit.consumer();
        committedInGeneration = Math.max(committedInGeneration, commit.offset());
        committed = commit.offset();
        checkHoles(commit, nanos);
    }

    private void checkZombie(CommitInvoked commit, long nanos) {
        int own = -1;
        for (Assigned assigned : assignments) {
            if (assigned.consumer() == commit.consumer()) {
                own = Math.max(own, assigned.generation());
            }
        }
        for (Assigned assigned : assignments) {
            if (assigned.consumer() != commit.consumer()
                    && assigned.generation() > Math.max(own, commit.generation())
                    && assigned.nanos() < commit.nanos()) {
                violate(
                        nanos,
                        commit.offset(),
                        "(a) consumer " + commit.consumer() + " committed " + commit.offset() + " in generation "
                                + commit.generation() + ", but consumer " + assigned.consumer()
                                + " had it since generation " + assigned.generation());
                return;
            }
        }
    }

    private void checkHoles(CommitInvoked commit, long nanos) {
        long removed = Math.max(partition.starts.now(), partition.trimRequestedMax);
        long hole = read.firstHole(commit.offset());
        while (hole < commit.offset()) {
            long end = Math.min(commit.offset(), read.endOfHole(hole, commit.offset()));
            if (end > removed) {
                violate(
                        nanos,
                        hole,
                        "(c) " + commit.offset() + " was committed, but no member of the group has read [" + hole + ", "
                                + end + ")");
            }
            read.add(hole, end); // told once
            hole = read.firstHole(commit.offset());
        }
    }

    private void violate(long nanos, long offset, String text) {
        violations.add(CheckId.C12, nanos, partition.name, offset, 0, text + " (group " + group + ")");
    }
}

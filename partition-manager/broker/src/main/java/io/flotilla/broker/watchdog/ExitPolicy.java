package io.flotilla.broker.watchdog;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.raftlog.raft.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps one cause on all brokers from stopping a cluster that still serves most requests. Pure. */
final class ExitPolicy {
    /** A partition with fewer voters tolerates no failure, and must not keep the other partitions from failing over. */
    private static final int VOTERS_MIN = 3;

    private ExitPolicy() {}

    /** Returns whether the metadata and each replicated partition of this broker have a running majority without it. */
    static boolean othersHaveMajority(MetadataImage image, int self, Set<Integer> running) {
        Stream<List<PeerId>> partitions = image.topics().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(PartitionAssignment::voters)
                .filter(voters -> voters.size() >= VOTERS_MIN);
        return !running.isEmpty()
                && Stream.concat(Stream.of(image.metadataVoters().voters()), partitions)
                        .filter(voters -> voters.stream().anyMatch(voter -> voter.nodeId() == self))
                        .allMatch(voters -> 2
                                        * voters.stream()
                                                .filter(voter -> running.contains(voter.nodeId())
                                                        && image.brokerOf(voter).isPresent())
                                                .count()
                                > voters.size());
    }

    /**
     * Returns the time until this broker may decide. The brokers' slots are spread over a cycle of the wall clock, so that each
     * sees whether the one before it has exited.
     */
    static long millisUntilSlot(Collection<Integer> brokers, int self, long wallMillis, long cycleMillis) {
        long rank = brokers.stream().filter(id -> id < self).count();
        return Math.floorMod(rank * cycleMillis / Math.max(1, brokers.size()) - wallMillis, cycleMillis);
    }
}

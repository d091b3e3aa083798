package io.flotilla.metadata.core;

import io.flotilla.metadata.BrokerLoad;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.DeletedTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Assigns the replicas of a topic's new partitions to brokers, with rack awareness. It is greedy and deterministic:
 *
 * <ul>
 *   <li>The preferred leader is the broker that leads the fewest partitions of this topic, then the fewest of the
 *       cluster. A topic's counts are therefore within 1 of each other, and a small topic goes to lightly loaded
 *       brokers without a new broker attracting a whole topic.
 *   <li>Each further replica goes to the rack with the fewest replicas of the partition, and there to the broker with
 *       the fewest replicas of the topic, then of the cluster. With at least as many racks as replicas, no two replicas
 *       of a partition share a rack.
 *   <li>A broker at its reported capacity, counting deleted topics, gets no more replicas, and one that is draining or
 *       leaving gets none. One that is fenced or has a full disk gets replicas only if there are not enough others, and
 *       is the last choice as leader.
 *   <li>Ties are broken by an order that rotates with the partition, so that the followers of one broker's partitions
 *       are spread over all other brokers, which share the work when it fails.
 * </ul>
 */
public final class ReplicaPlacer {
    private static final Comparator<Candidate> BY_LEADERS = Comparator.<Candidate, Boolean>comparing(
                    candidate -> candidate.lastResort)
            .thenComparingInt(candidate -> candidate.topicLeaders)
            .thenComparingInt(candidate -> candidate.clusterLeaders)
            .thenComparingInt(candidate -> candidate.topicReplicas)
            .thenComparingInt(candidate -> candidate.clusterReplicas)
            .thenComparingInt(candidate -> candidate.order);

    private final List<Candidate> candidates;
    private final Map<PeerId, Candidate> byPeer;
    private int firstPartition;

    private ReplicaPlacer(List<Candidate> candidates, Map<PeerId, Candidate> byPeer) {
        this.candidates = candidates;
        this.byPeer = byPeer;
    }

    /** Creates a placer for the brokers and loads of an image. */
    public static ReplicaPlacer in(MetadataImage image) {
        Map<PeerId, Candidate> byPeer = new HashMap<>();
        Map<String, Rack> racks = new HashMap<>();
        List<Candidate> candidates = new ArrayList<>();
        for (BrokerRegistration broker : image.brokers().values()) {
            if (!mayHold(broker)) {
                continue;
            }
            // A broker without a rack shares no failure domain that we know of.
            Rack rack = broker.rack().isEmpty() ? new Rack() : racks.computeIfAbsent(broker.rack(), name -> new Rack());
            Candidate candidate = new Candidate(candidates.size(), broker, rack);
            BrokerLoad load = image.loadOf(candidate.peer);
            candidate.clusterReplicas = load.replicas();
            candidate.clusterLeaders = load.preferredLeaders();
            candidates.add(candidate);
            byPeer.put(candidate.peer, candidate);
        }
        for (DeletedTopic deleted : image.deletedTopics().values()) {
            for (PartitionAssignment partition : deleted.topic().partitions()) {
                for (PeerId replica : partition.replicas()) {
                    Candidate holder = byPeer.get(replica);
                    if (holder != null) {
                        holder.deletedReplicas++;
                    }
                }
            }
        }
        return new ReplicaPlacer(candidates, byPeer);
    }

    /** Whether new replicas may be placed there, though last while it is fenced or its disk is full. */
    static boolean mayHold(BrokerRegistration broker) {
        return !broker.status().draining() && !broker.status().leaving();
    }

    /** Returns the end of a message that says how more brokers could take replicas. */
    static String remedyForTooFewBrokers(MetadataImage image) {
        List<Integer> drained = image.brokers().values().stream()
                .filter(broker -> broker.status().draining() && !broker.status().leaving())
                .map(BrokerRegistration::id)
                .toList();
        return drained.isEmpty() ? "add brokers" : "add brokers, or undrain brokers " + drained;
    }

    /**
     * Includes an existing topic's partitions, so that the topic as a whole is balanced after partitions are added.
     *
     * @return this placer
     */
    public ReplicaPlacer growing(Topic topic) {
        for (PartitionAssignment partition : topic.partitions()) {
            for (PeerId replica : partition.replicas()) {
                Candidate holder = byPeer.get(replica);
                if (holder != null) {
                    holder.topicReplicas++;
                }
            }
            Candidate leader = byPeer.get(partition.preferredLeader());
            if (leader != null) {
                leader.topicLeaders++;
            }
        }
        firstPartition = topic.partitions().size();
        return this;
    }

    /** Returns the number of eligible brokers, regardless of their capacity. */
    public int brokers() {
        return candidates.size();
    }

    /**
     * Places one topic's new partitions. A placer serves only one call.
     *
     * @param replicationFactor 1 to the number of eligible brokers
     * @return the replicas of each partition, the preferred leader first; empty if the brokers lack the capacity
     */
    public Optional<List<List<PeerId>>> place(int partitionCount, int replicationFactor) {
        if (replicationFactor < 1 || replicationFactor > candidates.size()) {
            throw new IllegalArgumentException(
                    "replication factor " + replicationFactor + " does not fit " + candidates.size() + " brokers");
        }
        List<List<PeerId>> placed = new ArrayList<>(partitionCount);
        for (int partition = 0; partition < partitionCount; partition++) {
            if (candidates.stream().filter(Candidate::hasCapacity).count() < replicationFactor) {
                return Optional.empty();
            }
            placed.add(placeOne(firstPartition + partition, replicationFactor));
        }
        return Optional.of(List.copyOf(placed));
    }

    /**
     * Returns the free replica capacity of all brokers; a broker without a limit counts as {@code Integer.MAX_VALUE}.
     */
    public long freeCapacity() {
        return candidates.stream().mapToLong(Candidate::room).sum();
    }

    /** Counts replicas that an operator placed, and returns the first peer that lacks the capacity for them. */
    Optional<PeerId> overfilledBy(List<List<PeerId>> placed) {
        for (List<PeerId> replicas : placed) {
            for (PeerId replica : replicas) {
                Candidate holder = byPeer.get(replica);
                if (holder != null) { // null: it is draining, and the operator has decided otherwise
                    if (!holder.hasCapacity()) {
                        return Optional.of(replica);
                    }
                    holder.clusterReplicas++;
                }
            }
        }
        return Optional.empty();
    }

    private List<PeerId> placeOne(int partition, int replicationFactor) {
        List<Candidate> chosen = new ArrayList<>(replicationFactor);
        Candidate leader = least(BY_LEADERS);
        leader.lead();
        leader.hold();
        chosen.add(leader);
        Comparator<Candidate> byReplicas = byReplicas(leader.order, partition / candidates.size());
        while (chosen.size() < replicationFactor) {
            Candidate follower = least(byReplicas);
            follower.hold();
            chosen.add(follower);
        }
        chosen.forEach(Candidate::partitionPlaced);
        return chosen.stream().map(candidate -> candidate.peer).toList();
    }

    private Comparator<Candidate> byReplicas(int leaderOrder, int round) {
        int brokers = candidates.size();
        return Comparator.<Candidate, Boolean>comparing(candidate -> candidate.lastResort)
                .thenComparingInt(candidate -> candidate.rack.partitionReplicas)
                .thenComparingInt(candidate -> candidate.topicReplicas)
                .thenComparingInt(candidate -> candidate.clusterReplicas)
                .thenComparingInt(candidate -> Math.floorMod(candidate.order - leaderOrder - 1 - round, brokers));
    }

    /**
     * Returns the best candidate that does not hold the partition yet. This runs on the apply thread, so it is a plain
     * loop.
     */
    private Candidate least(Comparator<Candidate> order) {
        Candidate least = null;
        for (Candidate candidate : candidates) {
            if (!candidate.holdsPartition
                    && candidate.hasCapacity()
                    && (least == null || order.compare(candidate, least) < 0)) {
                least = candidate;
            }
        }
        return Objects.requireNonNull(least);
    }

    /** A failure domain. */
    private static final class Rack {
        /** Replicas of the partition that is being placed. */
        int partitionReplicas;
    }

    /** A broker and its load, counted up while the topic is placed. */
    private static final class Candidate {
        final int order;
        final PeerId peer;
        final Rack rack;
        final int replicasMax;

        /** Fenced, or its disk is full. */
        final boolean lastResort;

        boolean holdsPartition;
        int topicLeaders;
        int topicReplicas;
        int clusterLeaders;
        int clusterReplicas;

        /** Replicas of topics not yet purged: they take capacity, but add no load. */
        int deletedReplicas;

        Candidate(int order, BrokerRegistration broker, Rack rack) {
            this.order = order;
            this.peer = broker.peerId();
            this.rack = rack;
            this.replicasMax = broker.replicasMax() == 0 ? Integer.MAX_VALUE : broker.replicasMax();
            this.lastResort = broker.status().isFenced() || broker.status().diskFull();
        }

        int room() {
            return Math.max(0, replicasMax - clusterReplicas - deletedReplicas);
        }

        boolean hasCapacity() {
            return clusterReplicas + deletedReplicas < replicasMax;
        }

        void lead() {
            topicLeaders++;
            clusterLeaders++;
        }

        void hold() {
            holdsPartition = true;
            rack.partitionReplicas++;
            topicReplicas++;
            clusterReplicas++;
        }

        void partitionPlaced() {
            holdsPartition = false;
            rack.partitionReplicas = 0;
        }
    }
}

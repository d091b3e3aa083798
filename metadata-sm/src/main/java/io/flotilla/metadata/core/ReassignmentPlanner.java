package io.flotilla.metadata.core;

import io.flotilla.metadata.BrokerLoad;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.TargetReplicas;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Plans partition reassignments, including the rebalance of replicas and preferred leaders across brokers. It is greedy
 * and deterministic, and uses the loads as they will be after all moves in progress:
 *
 * <ul>
 *   <li>A replica goes to a broker in service that has capacity and no replica of the partition. The rack with the
 *       fewest replicas of the partition is chosen first, then the broker in it with the fewest replicas overall.
 *   <li>The new replica takes the list position of the one that it replaces, so that preferred leaders stay as evenly
 *       spread as before.
 * </ul>
 *
 * <p>A planner serves one image and includes its own earlier choices in the loads.
 */
public final class ReassignmentPlanner {
    private final MetadataImage image;
    private final Map<PeerId, Load> loads =
            new TreeMap<>(Comparator.comparingInt(PeerId::nodeId).thenComparing(PeerId::value));

    /** The partitions that the rebalance has already moved. */
    private final Set<PartitionId> moved = new HashSet<>();

    private final Map<PeerId, List<Placed>> settled = new HashMap<>();

    private record Placed(Topic topic, PartitionAssignment partition) {
        PartitionId id() {
            return topic.partitionId(partition.partition());
        }
    }

    private ReassignmentPlanner(MetadataImage image) {
        this.image = image;
    }

    public static ReassignmentPlanner in(MetadataImage image) {
        ReassignmentPlanner planner = new ReassignmentPlanner(image);
        for (BrokerRegistration broker : image.brokers().values()) {
            planner.loads.put(broker.peerId(), new Load(broker, image.loadOf(broker.peerId())));
        }
        return planner;
    }

    private void count(List<PeerId> replicas, int change) {
        for (PeerId replica : replicas) {
            Load load = loads.get(replica);
            if (load != null) { // null: a peer that no longer exists adds no load
                load.replicas += change;
            }
        }

        Load leader = replicas.isEmpty() ? null : loads.get(replicas.get(0));
        if (leader != null) {
            leader.preferred += change;
        }
    }

    /**
     * Chooses new replicas for a partition: keeps those that may stay, replaces the others, and adds or removes
     * replicas to reach {@code factor}. Excess replicas are removed from the end of the list.
     *
     * @param stays which of the current replicas may stay
     * @return empty if there are not enough brokers
     */
    public Optional<List<PeerId>> retarget(PartitionAssignment partition, int factor, Predicate<PeerId> stays) {
        List<PeerId> before = partition.wanted();
        List<PeerId> after = new ArrayList<>(before);
        while (after.size() > factor) {
            after.remove(lastThatLeaves(after, stays));
        }
        for (int place = 0; place < factor; place++) {
            boolean isNew = place >= after.size();
            if (!isNew && stays.test(after.get(place))) {
                continue;
            }
            List<PeerId> others = new ArrayList<>(after);
            if (!isNew) {
                others.remove(place);
            }
            Optional<PeerId> chosen = choose(others, before);
            if (chosen.isEmpty()) {
                return Optional.empty();
            }
            if (isNew) {
                after.add(chosen.get());
            } else {
                after.set(place, chosen.get());
            }
        }
        count(before, -1);
        count(after, 1);
        return Optional.of(List.copyOf(after));
    }

    private static int lastThatLeaves(List<PeerId> replicas, Predicate<PeerId> stays) {
        for (int place = replicas.size() - 1; place >= 0; place--) {
            if (!stays.test(replicas.get(place))) {
                return place;
            }
        }
        return replicas.size() - 1;
    }

    /** @param before excluded from the choice: a replica that leaves does not return in the same change */
    private Optional<PeerId> choose(List<PeerId> others, List<PeerId> before) {
        Map<String, Integer> racks = new HashMap<>();
        others.forEach(peer -> racks.merge(rackOf(peer), 1, Integer::sum));
        return loads.values().stream()
                .filter(load -> load.broker.status().isInService() && load.hasCapacity())
                .filter(load -> before.stream().noneMatch(peer -> peer.equals(load.broker.peerId())))
                .filter(load -> others.stream().noneMatch(peer -> peer.nodeId() == load.broker.id()))
                .min(Comparator.<Load>comparingInt(load -> racks.getOrDefault(rackOf(load.broker.peerId()), 0))
                        .thenComparingInt(load -> load.replicas)
                        .thenComparingInt(load -> load.preferred)
                        .thenComparingInt(load -> load.broker.id()))
                .map(load -> load.broker.peerId());
    }

    /** A broker without a rack shares no failure domain that we know of. */
    private String rackOf(PeerId peer) {
        return image.brokerOf(peer)
                .map(BrokerRegistration::rack)
                .filter(rack -> !rack.isEmpty())
                .orElse("broker " + peer.nodeId());
    }

    /**
     * Returns one move that spreads replicas, or else preferred leaders, more evenly over the brokers in service. Call
     * it until it returns empty or the caller's limit is reached.
     */
    public Optional<TargetReplicas> rebalance() {
        return rebalanceReplicas().or(this::rebalancePreferredLeaders);
    }

    private Optional<TargetReplicas> rebalanceReplicas() {
        List<Load> byLoad = inService(load -> load.replicas);
        for (int high = byLoad.size() - 1; high > 0; high--) {
            for (int low = 0; low < high && byLoad.get(high).replicas - byLoad.get(low).replicas > 1; low++) {
                Optional<TargetReplicas> moved = move(byLoad.get(high), byLoad.get(low));
                if (moved.isPresent()) {
                    return moved;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<TargetReplicas> move(Load from, Load to) {
        PeerId source = from.broker.peerId();
        PeerId destination = to.broker.peerId();
        if (!to.hasCapacity()) {
            return Optional.empty();
        }
        for (Placed placed : settledOn(source)) {
            List<PeerId> before = placed.partition().replicas();
            if (!hasMoved(placed)
                    && before.stream().noneMatch(peer -> peer.nodeId() == to.broker.id())
                    && !reducesRackDiversity(before, source, destination)) {
                List<PeerId> after = new ArrayList<>(before);
                after.set(after.indexOf(source), destination);
                return Optional.of(chosen(placed, after));
            }
        }
        return Optional.empty();
    }

    /** Returns a peer's partitions that are not moving, in the image's order. The first call indexes those of all peers. */
    private List<Placed> settledOn(PeerId peer) {
        if (settled.isEmpty()) {
            for (Topic topic : image.topics().values()) {
                topic.partitions().stream()
                        .filter(partition -> !partition.isMoving())
                        .forEach(partition -> index(new Placed(topic, partition)));
            }
        }
        return settled.getOrDefault(peer, List.of());
    }

    private void index(Placed placed) {
        for (PeerId replica : placed.partition().replicas()) {
            settled.computeIfAbsent(replica, first -> new ArrayList<>()).add(placed);
        }
    }

    private boolean hasMoved(Placed placed) {
        return moved.contains(placed.id());
    }

    private boolean reducesRackDiversity(List<PeerId> before, PeerId source, PeerId destination) {
        String rack = rackOf(destination);
        return !rack.equals(rackOf(source))
                && before.stream().anyMatch(peer -> rackOf(peer).equals(rack));
    }

    /** Returns whether every preferred leader is in service, so that no load is about to move away or come back. */
    public boolean arePreferredLeadersInService() {
        return loads.values().stream()
                .allMatch(load -> load.preferred == 0 || load.broker.status().isInService());
    }

    /** Returns one reordering of replicas that spreads preferred leaders more evenly over the brokers in service. */
    public Optional<TargetReplicas> rebalancePreferredLeaders() {
        List<Load> byLoad = inService(load -> load.preferred);
        for (int high = byLoad.size() - 1; high > 0; high--) {
            for (int low = 0; low < high && byLoad.get(high).preferred - byLoad.get(low).preferred > 1; low++) {
                Optional<TargetReplicas> swapped = prefer(byLoad.get(high), byLoad.get(low));
                if (swapped.isPresent()) {
                    return swapped;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<TargetReplicas> prefer(Load from, Load to) {
        PeerId source = from.broker.peerId();
        PeerId destination = to.broker.peerId();
        // Otherwise an empty broker, which is always the least loaded, would cost an index in every pass.
        if (image.loadOf(destination).replicas() == 0) {
            return Optional.empty();
        }
        for (Placed placed : settledOn(destination)) {
            List<PeerId> before = placed.partition().replicas();
            if (before.get(0).equals(source) && !placed.topic().pinned() && !hasMoved(placed)) {
                List<PeerId> after = new ArrayList<>(before);
                after.set(after.indexOf(destination), source);
                after.set(0, destination);
                return Optional.of(chosen(placed, after));
            }
        }
        return Optional.empty();
    }

    /** From the least loaded to the most. */
    private List<Load> inService(ToIntFunction<Load> load) {
        return loads.values().stream()
                .filter(each -> each.broker.status().isInService())
                .sorted(Comparator.comparingInt(load))
                .toList();
    }

    private TargetReplicas chosen(Placed placed, List<PeerId> after) {
        count(placed.partition().replicas(), -1);
        count(after, 1);
        TargetReplicas target = new TargetReplicas(placed.id(), after);
        moved.add(target.partition());
        return target;
    }

    private static final class Load {
        final BrokerRegistration broker;
        int replicas;
        int preferred;

        Load(BrokerRegistration broker, BrokerLoad initial) {
            this.broker = broker;
            this.replicas = initial.replicas();
            this.preferred = initial.preferredLeaders();
        }

        boolean hasCapacity() {
            return broker.replicasMax() == 0 || replicas < broker.replicasMax();
        }
    }
}

package io.flotilla.metadata;

import io.flotilla.metadata.group.HashTrie;
import io.flotilla.raftlog.raft.PeerId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import org.pcollections.TreePMap;

/**
 * The topics of an image that are not deleted, with their indexes and totals. Immutable. The cost of a change depends on
 * the topics that it changes, and only logarithmically on the others.
 */
final class Topics {
    static final Topics NONE = new Topics(HashTrie.empty(), TreePMap.empty(), TreePMap.empty(), 0, Map.of());

    private final HashTrie<Topic> byName;
    private final TreePMap<String, Topic> sorted;
    private final TreePMap<UUID, Topic> byId;
    private final int partitionCount;
    private final Map<PeerId, BrokerLoad> loads;

    private Topics(
            HashTrie<Topic> byName,
            TreePMap<String, Topic> sorted,
            TreePMap<UUID, Topic> byId,
            int partitionCount,
            Map<PeerId, BrokerLoad> loads) {
        this.byName = byName;
        this.sorted = sorted;
        this.byId = byId;
        this.partitionCount = partitionCount;
        this.loads = loads;
    }

    Optional<Topic> get(String name) {
        return byName.get(name);
    }

    Optional<Topic> get(UUID id) {
        return Optional.ofNullable(byId.get(id));
    }

    SortedMap<String, Topic> sorted() {
        return sorted;
    }

    int partitionCount() {
        return partitionCount;
    }

    BrokerLoad loadOf(PeerId peer) {
        return loads.getOrDefault(peer, BrokerLoad.NONE);
    }

    /** Returns the names that were added, replaced or removed since an earlier version, in no defined order. */
    List<String> changedSince(Topics earlier) {
        return byName.changedSince(earlier.byName);
    }

    /** Removes some topics, and then puts others in place of any of their names. */
    Topics with(Collection<String> removed, Collection<Topic> set) {
        if (removed.isEmpty() && set.isEmpty()) {
            return this;
        }
        Change change = new Change(this);
        removed.forEach(change::remove);
        set.forEach(change::put);
        return change.result();
    }

    /** Holds the next version while it is built. */
    private static final class Change {
        private HashTrie<Topic> byName;
        private TreePMap<String, Topic> sorted;
        private TreePMap<UUID, Topic> byId;
        private int partitionCount;
        private final Map<PeerId, BrokerLoad> loads;

        Change(Topics before) {
            byName = before.byName;
            sorted = before.sorted;
            byId = before.byId;
            partitionCount = before.partitionCount;
            loads = new HashMap<>(before.loads);
        }

        void remove(String name) {
            byName.get(name).ifPresent(topic -> {
                byName = byName.without(name);
                sorted = sorted.minus(name);
                byId = byId.minus(topic.id());
                count(topic, -1);
            });
        }

        void put(Topic topic) {
            Optional<Topic> before = byName.get(topic.name());
            if (before.filter(old -> !old.id().equals(topic.id())).isPresent()) {
                byId = byId.minus(before.get().id());
            }
            byName = byName.with(topic.name(), topic);
            sorted = sorted.plus(topic.name(), topic);
            byId = byId.plus(topic.id(), topic);
            if (before.filter(old -> hasSamePlacement(old, topic)).isEmpty()) {
                before.ifPresent(old -> count(old, -1));
                count(topic, 1);
            }
        }

        /** Most changes are those of leaders, after which the lists are the same objects and compare at once. */
        private static boolean hasSamePlacement(Topic before, Topic after) {
            if (before.pinned() != after.pinned()
                    || before.partitions().size() != after.partitions().size()) {
                return false;
            }
            for (PartitionAssignment partition : after.partitions()) {
                if (!partition
                        .wanted()
                        .equals(before.partitions().get(partition.partition()).wanted())) {
                    return false;
                }
            }
            return true;
        }

        private void count(Topic topic, int sign) {
            partitionCount += sign * topic.partitions().size();
            for (PartitionAssignment partition : topic.partitions()) {
                List<PeerId> replicas = partition.wanted();
                for (int place = 0; place < replicas.size(); place++) {
                    BrokerLoad change = new BrokerLoad(sign, place == 0 && !topic.pinned() ? sign : 0);
                    loads.merge(replicas.get(place), change, BrokerLoad::plus);
                }
            }
        }

        Topics result() {
            loads.values().removeIf(BrokerLoad.NONE::equals);
            return new Topics(byName, sorted, byId, partitionCount, loads);
        }
    }
}

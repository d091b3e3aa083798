package io.flotilla.metadata.transaction;

import io.flotilla.metadata.group.CommittedOffset;
import io.flotilla.metadata.group.HashTrie;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** All transactional ids. Immutable; see {@link HashTrie}. Encoded form: {@code transaction.proto}. */
public final class Transactions {
    public static final Transactions NONE = new Transactions(HashTrie.empty(), HashTrie.empty(), 0, 0, 0);

    private final HashTrie<Transaction> all;
    private final HashTrie<Transaction> active;
    private final int size;
    private final int activeCount;
    private final long bytes;

    private Transactions(
            HashTrie<Transaction> all, HashTrie<Transaction> active, int size, int activeCount, long bytes) {
        this.all = all;
        this.active = active;
        this.size = size;
        this.activeCount = activeCount;
        this.bytes = bytes;
    }

    public Optional<Transaction> get(String id) {
        return all.get(id);
    }

    /** Returns all, in an order that depends only on their ids. */
    public List<Transaction> all() {
        return listOf(all);
    }

    /** Returns those that are open or being completed. The time does not depend on the number of the others. */
    public List<Transaction> active() {
        return listOf(active);
    }

    private static List<Transaction> listOf(HashTrie<Transaction> trie) {
        List<Transaction> list = new ArrayList<>();
        trie.forEach(list::add);
        return list;
    }

    /** Finds the active transaction that a partition knows by these values. */
    public Optional<Transaction> activeOf(long producerId, long number) {
        return active().stream()
                .filter(each -> each.number() == number
                        && (each.state().isPrepared() ? each.marker() : each.producer()).producerId() == producerId)
                .findFirst();
    }

    /** Returns the partitions for which an open transaction has an offset of the group. */
    public Set<PartitionId> unstableOffsetsOf(String group) {
        Set<PartitionId> unstable = new HashSet<>();
        active.forEach(each ->
                unstable.addAll(each.offsets().getOrDefault(group, Map.of()).keySet()));
        return unstable;
    }

    /** Without the offsets that open transactions have staged for these partitions of a group. */
    public Transactions withoutStagedOffsets(String group, Predicate<PartitionId> partitions) {
        Transactions after = this;
        for (Transaction open : active()) {
            Map<PartitionId, CommittedOffset> staged =
                    new HashMap<>(open.offsets().getOrDefault(group, Map.of()));
            if (staged.keySet().removeIf(partitions)) {
                Map<String, Map<PartitionId, CommittedOffset>> offsets = new HashMap<>(open.offsets());
                offsets.put(group, Map.copyOf(staged));
                after = after.with(open.withOffsets(offsets));
            }
        }
        return after;
    }

    public int size() {
        return size;
    }

    public int activeCount() {
        return activeCount;
    }

    long bytes() {
        return bytes;
    }

    /** With this one in place of any other of its id. */
    public Transactions with(Transaction next) {
        Optional<Transaction> before = all.get(next.id());
        boolean isActive = next.state().isActive();
        int wasActive = before.filter(known -> known.state().isActive()).isPresent() ? 1 : 0;
        return new Transactions(
                all.with(next.id(), next),
                isActive ? active.with(next.id(), next) : active.without(next.id()),
                before.isEmpty() ? size + 1 : size,
                activeCount - wasActive + (isActive ? 1 : 0),
                bytes + next.bytes() - before.map(Transaction::bytes).orElse(0L));
    }

    /** @param idle one of these that is not active */
    Transactions without(Transaction idle) {
        return new Transactions(all.without(idle.id()), active, size - 1, activeCount, bytes - idle.bytes());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Transactions that && all.hasEntriesOf(that.all);
    }

    @Override
    public int hashCode() {
        return 31 * size + Long.hashCode(bytes);
    }

    @Override
    public String toString() {
        return size + " transactional ids";
    }
}

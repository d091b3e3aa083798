package io.flotilla.archive.backup;

import io.flotilla.raftlog.partition.PartitionId;
import java.util.Set;

/**
 * What the sweeper asks of the next round.
 *
 * @param packs keys of packs that are mostly unused or damaged
 * @param partitions those that refer to one of them
 */
public record Repacking(Set<String> packs, Set<PartitionId> partitions) {
    public static final Repacking NONE = new Repacking(Set.of(), Set.of());

    public Repacking {
        packs = Set.copyOf(packs);
        partitions = Set.copyOf(partitions);
    }
}

package io.flotilla.chaos.port;

import io.flotilla.chaos.history.PartitionName;
import java.util.Set;

/** Receives a group member's assignment changes on the polling thread, which may commit in the callback. */
public interface MemberListener {
    void assigned(Set<PartitionName> partitions);

    /** Called before the partitions are reassigned. */
    void revoked(Set<PartitionName> partitions);

    /** Called if the partitions were already reassigned. */
    void lost(Set<PartitionName> partitions);
}

package io.flotilla.raftlog.partition.rules;

import java.util.Optional;

/**
 * Which archived records a partition's replicas keep.
 *
 * @param local the retention of their files; empty if they keep all
 * @param deletesRemote whether the records that are only in the object store are to be deleted, because tiering was turned off
 */
public record TieringSettings(Optional<RetentionSettings> local, boolean deletesRemote) {
    public static final TieringSettings OFF = new TieringSettings(Optional.empty(), false);
}

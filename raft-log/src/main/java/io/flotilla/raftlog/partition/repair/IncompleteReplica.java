package io.flotilla.raftlog.partition.repair;

import java.io.IOException;

/** The failure of a replica that has deleted its obsolete segments to free space. Its other files are intact, and a catch-up completes them. */
public final class IncompleteReplica extends IOException {
    private static final long serialVersionUID = 1;

    private final long minIndex;

    /** @param minIndex the index from which a checkpoint needs none of the deleted segments */
    public IncompleteReplica(long minIndex) {
        super("it has deleted obsolete segments to free disk space, and reopens when it has caught up to index "
                + minIndex + "; if it does not, free more space");
        this.minIndex = minIndex;
    }

    public long minIndex() {
        return minIndex;
    }
}

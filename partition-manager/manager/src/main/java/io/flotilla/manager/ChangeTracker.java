package io.flotilla.manager;

import io.flotilla.metadata.MetadataImage;

/**
 * Lets a control loop skip its pass over all partitions if the previous pass found nothing to do and its inputs are the same.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time.
 */
public final class ChangeTracker {
    private long imageVersion;
    private long replicaChanges;
    private boolean settled;

    /**
     * Returns whether a pass is needed. Call it before the pass reads its inputs.
     *
     * @param changes as {@link LocalReplicas#changes}; a constant if the pass does not read the replicas
     */
    public boolean needsPass(MetadataImage image, long changes) {
        settled &= image.version() == imageVersion && changes == replicaChanges;
        imageVersion = image.version();
        replicaChanges = changes;
        return !settled;
    }

    /** Reports the result of a pass: whether it found nothing to do, now or after some time. */
    public void passed(boolean nothingToDo) {
        settled = nothingToDo;
    }
}

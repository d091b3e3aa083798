package io.flotilla.manager;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.raftlog.partition.Partition.Listening;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One broker's view of the cluster metadata, whether or not the broker is a voter.
 *
 * <p>Threading: every method may be called by any thread and returns immediately.
 */
public interface ClusterMetadata {
    /** Returns the latest local image. It may lag behind the voters, and its version never decreases. */
    MetadataImage image();

    /**
     * Calls the listener with newer images, one call at a time, skipping images that are superseded while it is busy.
     * The thread is shared, so the listener must hand work off.
     */
    Listening listen(Consumer<MetadataImage> listener);

    /**
     * Submits a command to the current metadata leader. A rejection is an outcome. The future fails with a retriable
     * {@link io.flotilla.protocol.error.LogException} if no leader could be reached in time, in which case the command
     * may or may not be applied.
     */
    CompletableFuture<Outcome> submit(MetadataCommand command);
}

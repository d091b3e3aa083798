package io.flotilla.broker.control;

import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enables the storage formats of the cluster's feature level, after recording the level in the data directory so that older
 * releases refuse to open it.
 *
 * <p>Threading: images are delivered by one thread at a time.
 */
public final class FeatureLevelUpdater {
    private static final Logger LOG = LoggerFactory.getLogger(FeatureLevelUpdater.class);

    private final DataDirectory directory;
    private final PartitionHost partitions;
    private final Executor executor;
    private volatile int reached = 1;

    public FeatureLevelUpdater(DataDirectory directory, PartitionHost partitions, Executor executor) {
        this.directory = directory;
        this.partitions = partitions;
        this.executor = executor;
    }

    /** Returns at once. */
    public void onImage(MetadataImage image) {
        int level = image.featureLevel();
        if (level > reached) {
            executor.execute(() -> upgradeTo(level));
        }
    }

    private synchronized void upgradeTo(int level) {
        if (level <= reached) {
            return;
        }
        try {
            directory.featureLevel(level);
            partitions.setFeatureLevel(level);
            reached = level;
            LOG.info("following the cluster to feature level {}", level);
        } catch (IOException failed) {
            // The next image triggers a retry. Until then entries keep the format of the previous level.
            LOG.error("could not record feature level {} in the data directory", level, failed);
        }
    }
}

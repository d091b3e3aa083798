package io.flotilla.manager;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.partition.Partition.Listening;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the images that change more than the reported leaders. A failover produces a stream of images that do not, and a loop would
 * examine all partitions for each.
 *
 * <p>Threading: thread-safe.
 */
final class PlacementListener implements Consumer<MetadataImage> {
    private final Consumer<MetadataImage> listener;
    private final AtomicReference<MetadataImage> seen;

    private PlacementListener(MetadataImage first, Consumer<MetadataImage> listener) {
        this.listener = listener;
        this.seen = new AtomicReference<>(first);
    }

    /** Starts to listen. The caller must examine the current image afterward, and closes the result. */
    static Listening listen(ClusterMetadata metadata, Consumer<MetadataImage> listener) {
        return metadata.listen(new PlacementListener(metadata.image(), listener));
    }

    @Override
    public void accept(MetadataImage image) {
        // A small cluster's passes cost too little to skip any.
        if (!differsOnlyInLeaders(seen.getAndSet(image), image)
                || StepLoop.debounceMillis(image.partitionCount()) == 0) {
            listener.accept(image);
        }
    }

    private static boolean differsOnlyInLeaders(MetadataImage before, MetadataImage after) {
        return before.brokers().equals(after.brokers())
                && before.operations().equals(after.operations())
                && before.deletedTopics().equals(after.deletedTopics())
                && before.featureLevel() == after.featureLevel()
                && after.topicsChangedSince(before).stream()
                        .allMatch(name -> differsOnlyInLeaders(
                                before.topics().get(name), after.topics().get(name)));
    }

    private static boolean differsOnlyInLeaders(@Nullable Topic before, @Nullable Topic after) {
        if (before == null
                || after == null
                || before.partitions().size() != after.partitions().size()) {
            return false;
        }
        for (PartitionAssignment now : after.partitions()) {
            PartitionAssignment earlier = before.partitions().get(now.partition());
            if (!earlier.equals(now) && !now.equals(earlier.ledBy(now.leader().orElse(-1), now.leaderEpoch()))) {
                return false;
            }
        }
        return before.withPartitions(after.partitions()).equals(after);
    }
}

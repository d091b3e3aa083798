package io.flotilla.broker.metadata;

import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.partition.Partition.Listening;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Waits until this broker's image contains a change, which gives callers read-your-writes consistency. */
public final class ImageAwaiter {
    private ImageAwaiter() {}

    /**
     * Completes with the first image of at least this version, or with the newest one after the timeout. The change is committed
     * either way.
     */
    public static CompletableFuture<MetadataImage> atLeast(ClusterMetadata metadata, long version, Duration atMost) {
        return until(metadata, image -> image.version() >= version, atMost);
    }

    /** Completes when an image fulfills a condition, or after the timeout, with the newest image. */
    public static CompletableFuture<MetadataImage> until(
            ClusterMetadata metadata, Predicate<MetadataImage> condition, Duration atMost) {
        CompletableFuture<MetadataImage> reached = new CompletableFuture<>();
        Listening listening = metadata.listen(image -> {
            if (condition.test(image)) {
                reached.complete(image);
            }
        });
        return reached.completeOnTimeout(metadata.image(), atMost.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(image -> {
                    listening.close();
                    return newest(metadata.image(), image);
                });
    }

    private static MetadataImage newest(MetadataImage left, MetadataImage right) {
        return left.version() >= right.version() ? left : right;
    }
}

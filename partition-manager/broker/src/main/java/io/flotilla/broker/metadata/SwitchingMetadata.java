package io.flotilla.broker.metadata;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.raftlog.partition.Partition.Listening;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Metadata whose source changes, transparently for its users, when this broker becomes or ceases to be a voter.
 *
 * <p>Threading: {@link #switchTo} and {@link #close} are called by one thread at a time, the rest by any.
 */
public final class SwitchingMetadata implements BrokerMetadata {
    private final Set<Listener> listeners = ConcurrentHashMap.newKeySet();
    private volatile BrokerMetadata source;
    private Listening listening = () -> {};
    private long newestVersion;

    private SwitchingMetadata(BrokerMetadata source) {
        this.source = source;
    }

    /** Returns metadata that has an empty image until the first switch. */
    public static SwitchingMetadata empty(String clusterId) {
        return from(new EmptyMetadata(MetadataImage.empty(clusterId)));
    }

    /** The result owns the source. */
    static SwitchingMetadata from(BrokerMetadata source) {
        SwitchingMetadata metadata = new SwitchingMetadata(source);
        metadata.listening = source.listen(metadata::received);
        return metadata;
    }

    /**
     * Switches to another source.
     *
     * @param next has an image at least as new as the current one
     * @return the previous source, which the caller closes
     */
    public BrokerMetadata switchTo(BrokerMetadata next) {
        BrokerMetadata before = source;
        Listening beforeListening = listening;
        source = next;
        listening = next.listen(this::received);
        beforeListening.close();
        return before;
    }

    /** Like {@link #switchTo}, but the source may have an older image. Only for a broker that has not acted on its image. */
    public BrokerMetadata resetTo(BrokerMetadata next) {
        synchronized (this) {
            newestVersion = 0;
        }
        return switchTo(next);
    }

    private synchronized void received(MetadataImage image) {
        // An image of the same version replaces one from a diverged history.
        if (image.version() >= newestVersion) {
            newestVersion = image.version();
            listeners.forEach(listener -> listener.consumer.accept(image));
        }
    }

    @Override
    public MetadataImage image() {
        return source.image();
    }

    @Override
    public synchronized Listening listen(Consumer<MetadataImage> listener) {
        Listener registered = new Listener(listener);
        listeners.add(registered);
        listener.accept(image());
        return () -> listeners.remove(registered);
    }

    @Override
    public CompletableFuture<Outcome> submit(MetadataCommand command) {
        return source.submit(command);
    }

    @Override
    public Quorum quorum() {
        return source.quorum();
    }

    @Override
    public void close() {
        listening.close();
        source.close();
    }

    /** Equal to itself only, so that one consumer may register twice. */
    private static final class Listener {
        private final Consumer<MetadataImage> consumer;

        Listener(Consumer<MetadataImage> consumer) {
            this.consumer = consumer;
        }
    }
}

package io.flotilla.metadata.replica;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.partition.Partition.Listening;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listeners for new images. A slow listener misses intermediate images, but never the latest.
 *
 * <p>Threading: listeners are called one after another on this object's own thread, so the apply thread never waits for
 * them. A call that has started may still finish after the listener's registration is closed.
 */
final class ImageListeners implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ImageListeners.class);

    private static final long NOTHING_SEEN = -1;

    private final Supplier<MetadataImage> newest;
    private final List<Registration> registrations = new CopyOnWriteArrayList<>();
    private final ConflatedTask delivery = new ConflatedTask("metadata-listeners", this::deliver);

    ImageListeners(Supplier<MetadataImage> newest) {
        this.newest = newest;
    }

    Listening add(Consumer<MetadataImage> listener) {
        Registration registration = new Registration(listener);
        registrations.add(registration);
        delivery.wake();
        return () -> registrations.remove(registration);
    }

    /** Signals that there is a newer image. */
    void imageChanged() {
        delivery.wake();
    }

    private void deliver() {
        MetadataImage image = newest.get();
        for (Registration registration : registrations) {
            if (registration.versionSeen != image.version()) {
                registration.versionSeen = image.version();
                try {
                    registration.listener.accept(image);
                } catch (RuntimeException | Error bug) { // one listener's bug must not silence the others
                    LOG.error("a listener failed on the {}", image, bug);
                }
            }
        }
    }

    @Override
    public void close() {
        registrations.clear();
        delivery.close();
    }

    private static final class Registration {
        final Consumer<MetadataImage> listener;
        long versionSeen = NOTHING_SEEN;

        Registration(Consumer<MetadataImage> listener) {
            this.listener = listener;
        }
    }
}

package io.flotilla.broker.wiring;

import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes resources in the reverse order of opening, even if some fail. Threading: thread-safe. */
final class Resources implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Resources.class);

    private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();
    private final List<Exception> failures = new CopyOnWriteArrayList<>();

    <T extends AutoCloseable> T own(T resource) {
        open.push(resource);
        return resource;
    }

    @Override
    public void close() {
        for (AutoCloseable resource = open.poll(); resource != null; resource = open.poll()) {
            try {
                resource.close();
            } catch (Exception failure) {
                LOG.error("could not close {}", resource, failure);
                failures.add(failure);
            }
        }
    }

    /** Returns the first failure of {@link #close}. */
    Optional<Exception> closeFailure() {
        return failures.stream().findFirst();
    }
}

package io.flotilla.raftlog.partition.replica;

import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.PartitionId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listeners of one replica.
 *
 * <p>Threading: thread-safe.
 */
final class PartitionListeners {
    private static final Logger log = LoggerFactory.getLogger(PartitionListeners.class);

    private final PartitionId partition;
    private final List<Registration> registrations = new CopyOnWriteArrayList<>();

    PartitionListeners(PartitionId partition) {
        this.partition = partition;
    }

    /** Compared by identity, so that a listener that is registered twice must be closed twice. */
    private final class Registration implements Partition.Listening {
        private final Runnable listener;

        Registration(Runnable listener) {
            this.listener = listener;
        }

        @Override
        public void close() {
            registrations.remove(this);
        }
    }

    Partition.Listening add(Runnable listener) {
        Registration registration = new Registration(listener);
        registrations.add(registration);
        return registration;
    }

    void fire() {
        for (Registration registration : registrations) {
            try {
                registration.listener.run();
            } catch (RuntimeException bug) { // a listener's bug must not stop the replica
                log.error("listener failed partition={}", partition, bug);
            }
        }
    }
}

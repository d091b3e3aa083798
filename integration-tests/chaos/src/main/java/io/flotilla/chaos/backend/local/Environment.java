package io.flotilla.chaos.backend.local;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultRegistry;
import io.flotilla.chaos.fault.journal.Journal;
import io.flotilla.cluster.Placement;
import io.flotilla.cluster.ProcessCluster;
import java.io.IOException;

/** The network and disks on which the brokers of a {@link LocalBackend} run, and the faults that only they support. */
public interface Environment extends AutoCloseable {
    /** Creates an environment that records its resources in the journal. The caller closes it. */
    @FunctionalInterface
    interface Factory {
        Environment create(Journal journal) throws IOException;
    }

    /** Returns the backend's name. */
    String name();

    /** The brokers' addresses, and how a process gets there. */
    default Placement placement() {
        return Placement.LOOPBACK;
    }

    /** Called once, when the brokers have directories and files and none has been started. */
    void prepared(ProcessCluster cluster) throws IOException;

    /** Adds the faults that are possible here. */
    void register(FaultRegistry registry, FaultContext faultContext);

    /** {@code host:port} of every broker, separated by commas, as clients reach them. */
    default String bootstrap(ProcessCluster cluster) {
        return cluster.bootstrap();
    }

    /** The same for Kafka's clients. */
    default String bootstrapServers(ProcessCluster cluster) {
        return cluster.bootstrapServers();
    }

    /** Called once the brokers are gone; may be called twice. */
    @Override
    void close();
}

package io.flotilla.chaos.backend;

import io.flotilla.chaos.fault.Fault;
import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A running cluster and the faults that it supports. The caller closes it, which stops the cluster unless it is remote,
 * and leaves nothing behind.
 *
 * <p>Threading: one thread injects faults; any thread may call the queries.
 */
public interface Backend extends AutoCloseable {
    /** {@code local}, {@code netns} or {@code remote}. */
    String name();

    /** The kinds of faults that are possible here, on this machine, with these rights. */
    Set<FaultId> faults();

    /**
     * Creates a fault without injecting it.
     *
     * @param seed the seed for the choices that the spec leaves open, such as brokers and bytes
     * @throws io.flotilla.chaos.fault.FaultException if the kind is not possible here or a parameter is wrong
     */
    Fault fault(FaultSpec spec, long seed);

    /** {@code host:port} of every broker, separated by commas, as a client of this harness reaches them. */
    String bootstrap();

    /** The same for Kafka's clients; empty if the brokers have no port for them, or it is not known. */
    String bootstrapServers();

    /** Node ids of all brokers. */
    List<Integer> nodes();

    /** Node ids of the brokers that run and are not paused, as far as this harness knows. */
    List<Integer> respondingNodes();

    /** {@code host:port} of a broker's client port. */
    String address(int node);

    /** {@code host:port} of a broker's metrics and health. */
    String httpAddress(int node);

    /** A broker's log; empty where it cannot be read. */
    Optional<Path> logFile(int node);

    /** A broker's data directory; empty where it cannot be read. */
    Optional<Path> dataDirectory(int node);

    /** A broker's process id; empty where it is not known, or the broker does not run. */
    Optional<Long> pid(int node);

    /** Exits of brokers that no fault explains, in words. */
    List<String> unexpectedExits();

    /** Stops all brokers gracefully and restarts them. A run does this before its final reads. */
    void restartAll();

    /** Stops all brokers so that their files can be read; false where that is not possible, and nothing was stopped. */
    boolean stopAll();

    @Override
    void close();
}

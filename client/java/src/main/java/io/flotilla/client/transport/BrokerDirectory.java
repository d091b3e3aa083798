package io.flotilla.client.transport;

import io.flotilla.client.BrokerAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The brokers to try for a call that any broker can serve: those from the latest metadata, and the bootstrap addresses.
 *
 * <p>Threading: thread-safe.
 */
public final class BrokerDirectory {
    private final List<BrokerAddress> bootstrap;
    private List<BrokerAddress> discovered = List.of();
    private final Set<BrokerAddress> nonGrpcAddresses = new HashSet<>();
    private List<BrokerAddress> fallback = List.of();
    private long discoveredAtVersion;
    private int start;

    public BrokerDirectory(List<BrokerAddress> bootstrap) {
        this.bootstrap = List.copyOf(bootstrap);
    }

    /**
     * Replaces the discovered brokers. An empty or older list is ignored.
     *
     * @param metadataVersion the metadata version of the list; 0 if the broker did not report it
     */
    public synchronized void update(long metadataVersion, Collection<BrokerAddress> brokers) {
        if (!brokers.isEmpty() && (metadataVersion == 0 || metadataVersion >= discoveredAtVersion)) {
            discovered = List.copyOf(brokers);
            discoveredAtVersion = metadataVersion;
        }
    }

    /** Replaces the brokers that are tried after all others, so that an admin client outlives its bootstrap brokers. */
    public synchronized void setFallback(Collection<BrokerAddress> brokers) {
        fallback = List.copyOf(brokers);
    }

    /** Accepts lower metadata versions again, after the cluster was recreated. */
    public synchronized void resetVersion() {
        discoveredAtVersion = 0;
    }

    /** Returns every known broker once, in the order in which to try them. The most recently failed ones come last. */
    public synchronized List<BrokerAddress> candidates() {
        List<BrokerAddress> all = all();
        List<BrokerAddress> ordered = new ArrayList<>(all.size());
        for (int i = 0; i < all.size(); i++) {
            ordered.add(all.get((start + i) % all.size()));
        }
        return ordered;
    }

    /** Makes later calls start with the next broker, if they would start with this one. */
    public synchronized void failed(BrokerAddress broker) {
        List<BrokerAddress> all = all();
        if (all.get(start % all.size()).equals(broker)) {
            start = (start + 1) % all.size();
        }
    }

    /**
     * Classifies a broker's failure in view of the other brokers. If an address is not a gRPC server, the next one
     * should be tried. Once that is true of all addresses, waiting does not help, and the failure becomes
     * non-retriable.
     */
    public synchronized Failure classify(BrokerAddress broker, Failure failure) {
        if (!failure.isNonGrpcServer()) {
            nonGrpcAddresses.remove(broker);
            return failure;
        }
        nonGrpcAddresses.add(broker);
        if (!nonGrpcAddresses.containsAll(all())) {
            return failure;
        }
        nonGrpcAddresses.clear(); // the next call tries them all again, the others first
        failed(broker);
        return failure.asNonRetriable();
    }

    private List<BrokerAddress> all() {
        Set<BrokerAddress> all = new LinkedHashSet<>(discovered);
        all.addAll(bootstrap);
        all.addAll(fallback);
        return List.copyOf(all);
    }
}

package io.flotilla.broker.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.broker.network.WatchedLoops;
import io.flotilla.raftlog.link.Link;
import io.flotilla.raftlog.link.LinkObserver;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * Tracks the connections of an embedded cluster's brokers and injects faults into them.
 *
 * <p>The peer of an outgoing connection is identified by its remote port. The peer of an accepted connection is the broker that
 * has an outgoing connection from that port, or else a client.
 *
 * <p>Threading: every method may be called by any thread.
 */
final class FaultyNetwork implements AutoCloseable {
    private static final int THREADS = 2;

    private final IntFunction<OptionalInt> brokerAtPort;
    private final WatchedLoops loops = new WatchedLoops(THREADS);
    private final Object lock = new Object();

    /** Each connection end with the broker that owns it. */
    @GuardedBy("lock")
    private final Map<Link, Integer> peerClient = new LinkedHashMap<>();

    @GuardedBy("lock")
    private NetworkFaults faults = NetworkFaults.NONE;

    /** @param brokerAtPort which broker listens on a port; empty if none does */
    FaultyNetwork(IntFunction<OptionalInt> brokerAtPort) {
        this.brokerAtPort = brokerAtPort;
    }

    BrokerNetwork of(int broker) {
        return loops.watchedBy(new LinkObserver() {
            @Override
            public void opened(Link link) {
                synchronized (lock) {
                    peerClient.put(link, broker);
                    apply(); // the new link may identify the peer of another
                }
            }

            @Override
            public void closed(Link link) {
                synchronized (lock) {
                    peerClient.remove(link);
                }
            }
        });
    }

    void change(UnaryOperator<NetworkFaults> change) {
        synchronized (lock) {
            faults = change.apply(faults);
            apply();
        }
    }

    @GuardedBy("lock")
    private void apply() {
        peerClient.forEach((link, broker) -> {
            switch (faults.of(broker, otherEnd(link))) {
                case OPEN -> link.release();
                case HELD -> link.hold();
                case RESET -> link.reset();
            }
        });
    }

    @GuardedBy("lock")
    private OptionalInt otherEnd(Link link) {
        if (link.isDialed()) {
            return brokerAtPort.apply(link.remotePort());
        }
        return peerClient.entrySet().stream()
                .filter(other -> other.getKey().isDialed() && other.getKey().localPort() == link.remotePort())
                .mapToInt(Map.Entry::getValue)
                .findFirst();
    }

    @Override
    public void close() {
        loops.close();
    }
}

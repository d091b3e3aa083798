package io.flotilla.broker.kafka.net;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Counts connections, in total and by address.
 *
 * <p>Threading: safe for all threads.
 */
final class OpenConnections {
    private final int max;
    private final int perAddressMax;

    @GuardedBy("this")
    private final Map<InetAddress, Integer> byAddress = new HashMap<>();

    @GuardedBy("this")
    private int count;

    OpenConnections(int max, int perAddressMax) {
        this.max = max;
        this.perAddressMax = perAddressMax;
    }

    /** Returns whether a new connection must wait. */
    synchronized boolean isFull() {
        return count >= max;
    }

    /** Counts a new connection, or returns why it is refused. The caller has checked {@link #isFull}. */
    synchronized Optional<String> open(InetAddress address) {
        int here = byAddress.getOrDefault(address, 0);
        if (here >= perAddressMax) {
            return Optional.of(
                    "there are " + perAddressMax + " from this address already (setting max.connections.per.ip)");
        }
        byAddress.put(address, here + 1);
        count++;
        return Optional.empty();
    }

    synchronized void closed(InetAddress address) {
        count--;
        byAddress.computeIfPresent(address, (known, here) -> here == 1 ? null : here - 1);
    }

    synchronized int count() {
        return count;
    }
}

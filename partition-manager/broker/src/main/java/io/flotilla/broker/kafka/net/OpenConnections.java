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

    /** Counts a new connection, or returns why it is refused. */
    synchronized Optional<String> open(InetAddress address) {
        if (count >= max) {
            return Optional.of("there are " + max + " already (setting max.connections, and half of the files that"
                    + " the process may have open, ulimit -n)");
        }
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

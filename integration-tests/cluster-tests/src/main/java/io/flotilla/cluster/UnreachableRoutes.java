package io.flotilla.cluster;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps the traffic for the brokers' subnets on this machine. Clients can outlive a bridge, as after a signal, and their
 * connections would then take the default route to other hosts.
 *
 * <p>Threading: thread-safe.
 */
final class UnreachableRoutes {
    /** Its input ends when this JVM exits, even by SIGKILL. */
    private static final String REMOVER = "read -r line; ip route del unreachable \"$0\" metric \"$1\"";

    /** By subnet. The garbage collector could otherwise close their input. */
    private static final Map<String, Process> removers = new HashMap<>();

    private UnreachableRoutes() {}

    /** Adds a route that rejects the packets to a subnet while no device has it. */
    static synchronized void keepUntilExit(String subnet) throws IOException {
        // The metric is above that of a device's route, and differs from those of other processes.
        String metric = Long.toString(ProcessHandle.current().pid());
        if (!removers.containsKey(subnet)) {
            removers.put(subnet, new ProcessBuilder("setsid", "sh", "-c", REMOVER, subnet, metric).start());
        }
        SystemCommand.run("ip", "route", "replace", "unreachable", subnet, "metric", metric);
    }
}

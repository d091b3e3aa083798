package io.flotilla.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.BitSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * One network namespace per broker, connected by a bridge that this JVM can reach too. A broker can be cut off as if
 * its switch had failed: its packets are dropped silently. Requires root, {@code ip} from iproute2 and {@code nsenter} and
 * {@code setsid} from util-linux.
 *
 * <p>The caller closes the networks after the brokers have exited; otherwise a shutdown hook removes them. Names are
 * derived from this JVM's process id and a slot number. The subnet is the first unused /24 in {@code 198.18.0.0/15},
 * the range reserved for network benchmarks, searching from a position derived from the process id.
 *
 * <p>Threading: confined to one thread.
 */
public final class BrokerNetworks implements Placement, AutoCloseable {
    private static final int PROBE_TIMEOUT_MILLIS = 500;
    private static final int FIRST_PROBES_MAX = 20;

    /** A port on which nothing listens, so that the broker's kernel refuses a connection as soon as it is reached. */
    private static final int PROBE_PORT = 1;

    private static final int OWN_HOST = 254;

    /** The slots of this JVM's existing networks. */
    @GuardedBy("BrokerNetworks.class")
    private static final BitSet USED_SLOTS = new BitSet();

    private static final int SUBNETS = 512;
    private static final int SUBNETS_PER_PROCESS = 8;
    private static final int SUBNETS_PER_BLOCK = 256;
    private static final int FIRST_BLOCK = 18;

    private final long pid = ProcessHandle.current().pid();
    private final int slot;
    private final String subnet;
    private final SortedSet<Integer> ids = new TreeSet<>();
    private final Thread remover = new Thread(this::remove, "remove-networks");

    private final UndoLog undoLog;

    @GuardedBy("this")
    private boolean removed;

    private BrokerNetworks(UndoLog undoLog, int slot, String subnet) {
        this.undoLog = undoLog;
        this.slot = slot;
        this.subnet = subnet;
    }

    private static int takeSlot() {
        synchronized (BrokerNetworks.class) {
            int free = USED_SLOTS.nextClearBit(0);
            USED_SLOTS.set(free);
            return free;
        }
    }

    private static void giveBack(int slot) {
        synchronized (BrokerNetworks.class) {
            USED_SLOTS.clear(slot);
        }
    }

    /** Returns a subnet prefix, ending in a dot, that contains no address of this machine's own namespace. */
    private static String freeSubnet(int slot) throws IOException {
        long first = ProcessHandle.current().pid() * SUBNETS_PER_PROCESS + slot;
        List<String> used = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .map(InetAddress::getHostAddress)
                .toList();
        for (int number = 0; number < SUBNETS; number++) {
            int at = (int) ((first + number) % SUBNETS);
            String subnet = "198." + (FIRST_BLOCK + at / SUBNETS_PER_BLOCK) + "." + at % SUBNETS_PER_BLOCK + ".";
            if (used.stream().noneMatch(address -> address.startsWith(subnet))) {
                return subnet;
            }
        }
        throw new IOException("all of 198.18.0.0/15 is used; remove bridges that were left behind");
    }

    /**
     * Creates the networks of brokers 1 to {@code brokers}.
     *
     * @throws IOException if this machine does not support it
     */
    public static BrokerNetworks create(int brokers) throws IOException {
        return create(brokers, UndoLog.NONE);
    }

    /** Creates the networks, recording each resource in the undo log before creating it. */
    public static BrokerNetworks create(int brokers, UndoLog undoLog) throws IOException {
        int slot = takeSlot();
        var networks = new BrokerNetworks(undoLog, slot, freeSubnet(slot));
        Runtime.getRuntime().addShutdownHook(networks.remover);
        try {
            networks.makeBridge();
            for (int id = 1; id <= brokers; id++) {
                networks.makeNetwork(id);
            }
            for (int id = 1; id <= brokers; id++) {
                networks.requireReachable(id);
            }
            return networks;
        } catch (IOException | RuntimeException failure) {
            networks.close();
            throw failure;
        }
    }

    private void makeBridge() throws IOException {
        UnreachableRoutes.keepUntilExit(subnet + "0/24");
        undoLog.record("bridge", bridge(), List.of("ip", "link", "del", bridge()));
        ip("link", "add", bridge(), "type", "bridge");
        ip("addr", "add", ownHost() + "/24", "dev", bridge());
        ip("link", "set", bridge(), "up");
    }

    private void makeNetwork(int id) throws IOException {
        undoLog.record("namespace", namespace(id), List.of("ip", "netns", "del", namespace(id)));
        ip("netns", "add", namespace(id));
        ids.add(id);
        undoLog.record("cable", veth(id), List.of("ip", "link", "del", veth(id)));
        ip("link", "add", veth(id), "type", "veth", "peer", "name", "eth0", "netns", namespace(id));
        ip("link", "set", veth(id), "master", bridge(), "up");
        ip("-n", namespace(id), "addr", "add", host(id) + "/24", "dev", "eth0");
        ip("-n", namespace(id), "link", "set", "lo", "up");
        ip("-n", namespace(id), "link", "set", "eth0", "up");
    }

    /**
     * Waits until the broker is reachable. A bridge drops packets until it notices that a new link is up, which can
     * take a while on a busy machine.
     */
    private void requireReachable(int id) throws IOException {
        for (int probe = 0; probe < FIRST_PROBES_MAX; probe++) {
            if (isReachable(id)) {
                return;
            }
        }
        throw new IOException("packets to " + host(id) + " are dropped though nothing was cut");
    }

    @Override
    public String host(int id) {
        return subnet + id;
    }

    /** The address of this JVM in the brokers' network. */
    public String ownHost() {
        return subnet + OWN_HOST;
    }

    @Override
    public List<String> launcher(int id) {
        // Unlike "ip netns exec", nsenter does not copy the mounts, which would keep disks mounted after others unmount
        // them.
        return List.of("nsenter", "--net=/run/netns/" + namespace(id));
    }

    /** Drops all packets to and from the broker. Its connections stay open on both sides. */
    public void cut(int id) throws IOException {
        ip("link", "set", veth(id), "down");
    }

    /** Undoes a cut. */
    public void join(int id) throws IOException {
        ip("link", "set", veth(id), "up");
    }

    /**
     * Returns whether packets from this JVM reach the broker's namespace and return. A negative result takes until the
     * probe times out.
     */
    public boolean isReachable(int id) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host(id), PROBE_PORT), PROBE_TIMEOUT_MILLIS);
            return true;
        } catch (SocketTimeoutException silence) {
            return false;
        } catch (ConnectException answer) {
            // Either the broker's kernel refused the connection, or ours could no longer resolve the address.
            return String.valueOf(answer.getMessage()).contains("refused");
        } catch (NoRouteToHostException nobody) {
            return false;
        }
    }

    private String bridge() {
        return "fl" + pid + "b" + slot;
    }

    private String veth(int id) {
        return "fl" + pid + "v" + slot + id;
    }

    private String namespace(int id) {
        return "flotilla-" + pid + "-" + slot + "-" + id;
    }

    private static void ip(String... words) throws IOException {
        String[] command = new String[words.length + 1];
        command[0] = "ip";
        System.arraycopy(words, 0, command, 1, words.length);
        SystemCommand.run(command);
    }

    /** Removes all networks. May be called twice. */
    @Override
    public void close() {
        remove();
        try {
            Runtime.getRuntime().removeShutdownHook(remover);
        } catch (IllegalStateException alreadyEnding) {
            // The hook will find nothing to remove.
        }
    }

    /**
     * Removes the devices. Deleting an empty namespace deletes its end of the veth pair, and deleting one end deletes
     * the other.
     */
    private synchronized void remove() {
        for (int id : List.copyOf(ids)) {
            attempt("link", "del", veth(id));
            attempt("netns", "del", namespace(id));
            ids.remove(id);
        }
        attempt("link", "del", bridge());
        if (!removed) {
            removed = true;
            giveBack(slot);
        }
    }

    private static void attempt(String... words) {
        try {
            ip(words);
        } catch (IOException missing) {
            // It was never created, or is already gone.
        }
    }
}

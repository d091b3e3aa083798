package io.flotilla.broker.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.access.AuditLog.Reason;
import io.flotilla.broker.access.ClientConnection.Identity;
import io.flotilla.broker.access.ClientConnection.Protocol;
import io.flotilla.broker.access.ClientConnection.Refusal;
import io.flotilla.metadata.access.Principal;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the open client connections, and the closed ones that {@code security=required} would have refused, so that clients that
 * connect only occasionally are found too. Both are kept in memory only.
 */
public final class ClientRegistry {
    /** Closed connections that are kept. Those of one client with the same reasons count as one. */
    static final int CLOSED_MAX = 1_000;

    static final int LISTED_MAX = 1_000;

    /**
     * One connection in a list.
     *
     * @param port      0 if it is not known
     * @param refusals  why {@code security=required} would refuse it
     * @param closedAgo empty while it is open
     */
    public record Client(
            Identity identity,
            int port,
            List<String> refusals,
            Optional<Duration> closedAgo,
            String software,
            long receivedBytes,
            long sentBytes) {}

    /**
     * A bounded list.
     *
     * @param omitted     connections that match and are left out
     * @param observedFor how far back the record of closed connections is complete
     */
    public record Listing(List<Client> clients, int omitted, Duration observedFor) {}

    private record Key(Identity identity, List<String> reasons) {}

    private record Closed(ClientConnection connection, long closedNanos) {}

    private final LongSupplier nanos;

    @GuardedBy("this")
    private final Set<ClientConnection> open = new LinkedHashSet<>();

    /** In the order of closing. */
    @GuardedBy("this")
    private final Map<Key, Closed> closed = new LinkedHashMap<>();

    @GuardedBy("this")
    private long completeSinceNanos;

    public ClientRegistry(LongSupplier nanos) {
        this.nanos = nanos;
        this.completeSinceNanos = nanos.getAsLong();
    }

    /** Registers a connection, which the caller closes when it ends. */
    public synchronized ClientConnection open(Protocol protocol, String host, @Nullable SocketAddress remote) {
        ClientConnection connection = new ClientConnection(
                this, protocol, host, remote instanceof InetSocketAddress inet ? inet.getPort() : 0);
        open.add(connection);
        return connection;
    }

    synchronized void closed(ClientConnection connection) {
        open.remove(connection);
        Key key = new Key(connection.identity(), reasonsOf(connection));
        if (key.reasons().isEmpty()) {
            return;
        }
        closed.remove(key);
        closed.put(key, new Closed(connection, nanos.getAsLong()));
        if (closed.size() > CLOSED_MAX) {
            Map.Entry<Key, Closed> oldest = closed.entrySet().iterator().next();
            completeSinceNanos = oldest.getValue().closedNanos();
            closed.remove(oldest.getKey());
        }
    }

    /**
     * Lists open connections and then closed ones, most recent first. Connections with a broker's certificate are omitted.
     *
     * @param insecureOnly whether to list only what {@code security=required} would refuse
     * @param closedWithin how long ago a closed connection may have ended; zero for open ones only
     */
    public Listing list(boolean insecureOnly, Duration closedWithin) {
        List<ClientConnection> connected;
        List<Closed> ended;
        long nowNanos;
        Duration observedFor;
        synchronized (this) {
            connected = List.copyOf(open);
            ended = new ArrayList<>(closed.values());
            nowNanos = nanos.getAsLong();
            observedFor = Duration.ofNanos(nowNanos - completeSinceNanos);
        }
        Collections.reverse(ended);
        Stream<Client> current = connected.stream()
                .map(connection -> describe(connection, Optional.empty()))
                .filter(client -> !client.refusals().isEmpty()
                        || (!insecureOnly && client.identity().principal().kind() != Principal.Kind.BROKER));
        Stream<Client> earlier = ended.stream()
                .map(one -> describe(one.connection(), Optional.of(Duration.ofNanos(nowNanos - one.closedNanos()))))
                .filter(client -> !client.refusals().isEmpty()
                        && client.closedAgo().orElseThrow().compareTo(closedWithin) < 0);
        List<Client> all = Stream.concat(current, earlier).toList();
        int listed = Math.min(all.size(), LISTED_MAX);
        return new Listing(List.copyOf(all.subList(0, listed)), all.size() - listed, observedFor);
    }

    /** Counts the open connections that would be refused, each under its first reason. */
    Map<Reason, Long> countInsecure() {
        List<ClientConnection> connected;
        synchronized (this) {
            connected = List.copyOf(open);
        }
        return connected.stream()
                .flatMap(connection -> connection.refusals().stream().limit(1))
                .collect(Collectors.groupingBy(Refusal::lack, Collectors.counting()));
    }

    private static Client describe(ClientConnection connection, Optional<Duration> closedAgo) {
        return new Client(
                connection.identity(),
                connection.port(),
                reasonsOf(connection),
                closedAgo,
                connection.software(),
                connection.receivedBytes(),
                connection.sentBytes());
    }

    private static List<String> reasonsOf(ClientConnection connection) {
        return connection.refusals().stream().map(Refusal::reason).toList();
    }
}

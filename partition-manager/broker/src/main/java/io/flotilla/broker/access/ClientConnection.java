package io.flotilla.broker.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.access.AuditLog.Reason;
import io.flotilla.metadata.access.Principal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** One client's connection: who uses it, its traffic, and why {@code security=required} would refuse it. Its listener closes it. */
public final class ClientConnection implements AutoCloseable {
    static final int REFUSALS_MAX = 8;

    /** Text from a client is cut to this length, one more than the longest name in an ACL. */
    static final int TEXT_LENGTH_MAX = 256;

    private static final Refusal TOO_MANY = new Refusal(
            Reason.RULE,
            "more missing permissions than can be listed; grant the others and restart the client",
            () -> true);

    /** The listener that accepted a connection. */
    public enum Protocol {
        KAFKA,
        GRPC,
        HTTP
    }

    /** @param holds false once an ACL allows what was missing */
    record Refusal(Reason lack, String reason, BooleanSupplier holds) {}

    /**
     * The identity of a connection's client.
     *
     * @param clientId as the client sent it, so it must be escaped for display; empty if there is none
     */
    public record Identity(Protocol protocol, String host, boolean encrypted, Principal principal, String clientId) {}

    private final ClientRegistry clientRegistry;
    private final Protocol protocol;
    private final String host;
    private final int port;
    private volatile boolean encrypted;
    private volatile Principal principal = Principal.ANONYMOUS;
    private volatile String clientId = "";
    private volatile String software = "";
    private volatile boolean closed;
    private final AtomicLong receivedBytes = new AtomicLong();
    private final AtomicLong sentBytes = new AtomicLong();

    @GuardedBy("this")
    private Map<String, Refusal> refusals = Map.of();

    ClientConnection(ClientRegistry clientRegistry, Protocol protocol, String host, int port) {
        this.clientRegistry = clientRegistry;
        this.protocol = protocol;
        this.host = host;
        this.port = port;
    }

    static String truncate(String text) {
        return text.length() <= TEXT_LENGTH_MAX
                ? text
                : text.substring(
                        0,
                        text.offsetByCodePoints(0, Math.min(TEXT_LENGTH_MAX, text.codePointCount(0, text.length()))));
    }

    public void setEncrypted(boolean tls) {
        encrypted = tls;
    }

    /** Records the client library and its version, as the client reports them. */
    public void setSoftware(String nameAndVersion) {
        software = truncate(nameAndVersion);
    }

    public void countTraffic(long received, long sent) {
        receivedBytes.addAndGet(received);
        sentBytes.addAndGet(sent);
    }

    /** Records who sends a request, and returns that requester. */
    public Requester requester(Principal who, String id) {
        principal = who;
        clientId = truncate(id);
        return new Requester(who, host, id, Optional.of(this));
    }

    /** Records a reason, also after {@link #close}: requests that have arrived by then are still served. */
    void wouldBeRefused(Reason lack, String reason, BooleanSupplier holds) {
        Refusal refusal = new Refusal(lack, truncate(reason), holds);
        synchronized (this) {
            if (refusals.containsKey(refusal.reason())) {
                return;
            }
            Map<String, Refusal> more = new LinkedHashMap<>();
            refusals().forEach(known -> more.put(known.reason(), known));
            Refusal added = more.size() < REFUSALS_MAX ? refusal : TOO_MANY;
            more.put(added.reason(), added);
            refusals = more;
        }
        if (closed) {
            clientRegistry.closed(this);
        }
    }

    /** Returns the reasons that hold under the current ACLs. */
    synchronized List<Refusal> refusals() {
        return refusals.values().stream()
                .filter(refusal -> refusal.holds().getAsBoolean())
                .toList();
    }

    public Identity identity() {
        return new Identity(protocol, host, encrypted, principal, clientId);
    }

    String software() {
        return software;
    }

    long receivedBytes() {
        return receivedBytes.get();
    }

    long sentBytes() {
        return sentBytes.get();
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        closed = true;
        clientRegistry.closed(this);
    }
}

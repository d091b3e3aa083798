package io.flotilla.chaos.fault.client;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import io.flotilla.client.BrokerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * N27: opens {@code connections} misbehaving connections, 1 to 2,000 and 200 by default, to the gRPC port of each
 * targeted broker, and keeps them open until the fault ends. Each sends one kind of {@link MalformedInput};
 * {@code what} names one in lowercase, or all in turn. The broker must survive and keep serving other clients.
 */
public final class BadClients implements SlowRecoveryFault {
    private static final int CONNECT_TIMEOUT_MILLIS = 1000;
    private static final int CONNECTIONS_MAX = 2000;
    private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(20);
    /** Arming ends then, with as many connections as there are. */
    private static final Duration ARM_TIMEOUT = Duration.ofSeconds(15);

    private final FaultContext faultContext;
    private final FaultSpec spec;
    private final long seed;
    private final int connections;
    private final List<MalformedInput> kinds;
    private final List<Socket> open = new ArrayList<>();
    private final Map<MalformedInput, Integer> sent = new EnumMap<>(MalformedInput.class);
    private List<Integer> victims = List.of();
    private int refused;

    public BadClients(FaultContext faultContext, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.spec = spec;
        this.seed = seed;
        Parameters parameters = Parameters.of(spec);
        this.connections = (int) parameters.number("connections", 200, 1, CONNECTIONS_MAX);
        String what = parameters.choice("what", MalformedInput.words());
        this.kinds = MalformedInput.named(what);
        parameters.requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        victims = faultContext.roles().resolve(spec.target(), seed);
        var random = new SplittableRandom(seed);
        long startNanos = System.nanoTime();
        for (int i = 0; i < connections && System.nanoTime() - startNanos < ARM_TIMEOUT.toNanos(); i++) {
            for (int id : victims) {
                connect(BrokerAddress.parse(faultContext.cluster().address(id)), kinds.get(i % kinds.size()), random);
            }
        }
        return victims;
    }

    private void connect(BrokerAddress broker, MalformedInput kind, SplittableRandom random) {
        var socket = new Socket();
        open.add(socket);
        try {
            socket.connect(new InetSocketAddress(broker.host(), broker.port()), CONNECT_TIMEOUT_MILLIS);
            kind.send(socket.getOutputStream(), random);
            sent.merge(kind, 1, Integer::sum);
        } catch (IOException turnedAway) {
            refused++; // which is a good answer
        }
    }

    @Override
    public String verify() {
        if (sent.isEmpty()) {
            throw new FaultException(
                    "none of " + refused + " connections to " + FaultContext.names(victims) + " was accepted");
        }
        long startNanos = System.nanoTime();
        FaultContext.await(
                PROOF_TIMEOUT,
                FaultContext.names(victims) + " to respond to other clients",
                () -> victims.stream()
                        .noneMatch(id -> faultContext.roles().replicas(id).isEmpty()),
                () -> faultContext.cluster().runningIds() + " run");
        return "bad clients by kind " + sent + ", rejected at once " + refused + "; other clients got a response after "
                + Duration.ofNanos(System.nanoTime() - startNanos).toMillis() + " ms";
    }

    @Override
    public void disarm() {
        for (Socket socket : open) {
            try {
                socket.close();
            } catch (IOException closedAlready) {
                // By the broker.
            }
        }
        open.clear();
        faultContext.launch(victims);
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(victims);
    }
}

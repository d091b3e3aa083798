package io.flotilla.chaos.net;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * N7: disrupts the targets' connections to other brokers and, unless {@code clients=false}, to clients. By default it
 * resets them every {@code every.ms}, 10 to 60,000. {@code mode=refuse} refuses all connections. {@code mode=half-open}
 * leaves the open connections, or else the next ones, half open until the fault ends. {@code mode=stall} holds back what clients send on their open connections until the fault ends, so their requests arrive after the retries on new connections. With {@code api.key}, a connection stalls at its first Kafka request with that key.
 */
final class ResetLinks extends LinkFault {
    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    private static final int ANY_REQUEST = -1;

    private final String mode;
    private final boolean clients;
    private final long everyNanos;
    private final long apiKey;
    private final AtomicBoolean over = new AtomicBoolean();
    private List<DirectedLink> directed = List.of();
    private List<DirectedLink> stalled = List.of();
    private @Nullable Thread resetter;

    ResetLinks(FaultSpec spec, long seed, LinkClaims claims, TargetResolver targetResolver) {
        super(spec, seed, claims, targetResolver);
        this.mode = parameters().choice("mode", "reset", "refuse", "half-open", "stall");
        this.clients = parameters().choice("clients", "true", "false").equals("true");
        this.everyNanos = TimeUnit.MILLISECONDS.toNanos(parameters().number("every.ms", 500, 10, 60_000));
        this.apiKey = parameters().number("api.key", ANY_REQUEST, ANY_REQUEST, Short.MAX_VALUE);
        parameters().requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        SortedSet<Integer> group = targeted();
        if (mode.equals("stall")) {
            stall(group);
            return List.copyOf(group);
        }
        List<Integer> others = new ArrayList<>(others(group));
        directed = new ArrayList<>(directedLinks("both", group, others));
        if (clients) {
            group.forEach(node -> directed.add(new DirectedLink(Links.CLIENTS, node)));
        }
        List<DirectedLink> claimable = new ArrayList<>(directed);
        if (clients) {
            group.forEach(node -> claimable.add(new DirectedLink(node, Links.CLIENTS)));
        }
        switch (mode) {
            case "refuse" -> {
                claim(claimable, LinkRule::withRefusal);
                resetAll();
            }
            case "half-open" -> {
                claim(claimable, LinkRule::withForgotten);
                repeat(this::forgetUnlessSomeWereThere);
            }
            default -> {
                claim(claimable, rule -> rule);
                repeat(this::resetAndContinue);
            }
        }
        return List.copyOf(group);
    }

    private void stall(SortedSet<Integer> group) {
        List<DirectedLink> fromClients = directedLinks(List.of(Links.CLIENTS), group);
        claim(fromClients, rule -> rule);
        try {
            fromClients.forEach(link -> links().stall(link.from(), link.to(), this::beginsStall));
        } catch (UnsupportedOperationException impossible) {
            throw new FaultException("mode=stall is not possible here: " + impossible.getMessage(), impossible);
        }
        stalled = fromClients;
    }

    /** A Kafka request begins with its length and its key. */
    private boolean beginsStall(ByteBuffer read) {
        return apiKey == ANY_REQUEST
                || (read.remaining() >= Integer.BYTES + Short.BYTES
                        && read.getShort(read.position() + Integer.BYTES) == apiKey);
    }

    /** @param blow returns whether to repeat */
    private void repeat(BooleanSupplier blow) {
        Thread started = new Thread(
                () -> {
                    while (!over.get() && blow.getAsBoolean()) {
                        LockSupport.parkNanos(everyNanos);
                    }
                },
                "reset-links");
        started.setDaemon(true);
        started.start();
        resetter = started;
    }

    /** Repeats until a connection was hit, since peers that were just reset wait before they reconnect. */
    private boolean forgetUnlessSomeWereThere() {
        if (hasCounted(LinkCounters::reset)) {
            return false;
        }
        directed.forEach(directedLink -> links().forget(directedLink.from(), directedLink.to()));
        return true;
    }

    private boolean resetAndContinue() {
        resetAll();
        return true;
    }

    private void resetAll() {
        directed.forEach(directedLink -> links().reset(directedLink.from(), directedLink.to()));
    }

    @Override
    public String verify() {
        return mode.equals("stall") ? proofBy("stalled", LinkCounters::stopped) : proofBy("reset", LinkCounters::reset);
    }

    @Override
    public void disarm() {
        over.set(true);
        stalled.forEach(link -> links().release(link.from(), link.to()));
        Thread striking = resetter;
        if (striking != null) {
            LockSupport.unpark(striking);
            FaultContext.await(END_TIMEOUT, "resets to end", () -> !striking.isAlive(), () -> "they continue");
        }
        super.disarm();
    }
}

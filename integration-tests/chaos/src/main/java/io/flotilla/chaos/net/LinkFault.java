package io.flotilla.chaos.net;

import io.flotilla.chaos.fault.Fault;
import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.net.LinkClaims.Claim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The base of network faults. They claim links when armed, verify themselves by what those links have counted since,
 * and release the links when disarmed.
 */
abstract class LinkFault implements Fault {
    private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    /** A directed link. */
    record DirectedLink(int from, int to) {
        @Override
        public String toString() {
            return name(from) + "->" + name(to);
        }

        private static String name(int end) {
            return end == Links.CLIENTS ? "clients" : Integer.toString(end);
        }
    }

    private final FaultSpec spec;
    private final LinkClaims claims;
    private final TargetResolver targetResolver;
    private final long seed;
    private final Map<DirectedLink, LinkCounters> before = new LinkedHashMap<>();
    private final Map<DirectedLink, Claim> claimed = new LinkedHashMap<>();
    private final Parameters parameters;

    LinkFault(FaultSpec spec, long seed, LinkClaims claims, TargetResolver targetResolver) {
        this.spec = spec;
        this.seed = seed;
        this.claims = claims;
        this.targetResolver = targetResolver;
        this.parameters = Parameters.of(spec);
    }

    final Parameters parameters() {
        return parameters;
    }

    final Links links() {
        return claims.links();
    }

    /** The brokers that are targeted now. */
    final SortedSet<Integer> targeted() {
        return new TreeSet<>(targetResolver.resolve(spec.target(), seed));
    }

    /** All brokers but these. */
    final SortedSet<Integer> others(SortedSet<Integer> brokers) {
        SortedSet<Integer> others = new TreeSet<>(links().nodes());
        others.removeAll(brokers);
        return others;
    }

    /** Returns random numbers for the choices that the spec leaves open; the same sequence on each call. */
    final Random random() {
        return new Random(seed);
    }

    /** Returns all links from one group to the other, except from a broker to itself. */
    static List<DirectedLink> directedLinks(Iterable<Integer> from, Iterable<Integer> to) {
        List<DirectedLink> directed = new ArrayList<>();
        for (int one : from) {
            for (int other : to) {
                if (one != other) {
                    directed.add(new DirectedLink(one, other));
                }
            }
        }
        return directed;
    }

    /** Returns the links in the given direction: {@code both}, {@code inbound} or {@code outbound}. */
    static List<DirectedLink> directedLinks(String direction, Iterable<Integer> group, Iterable<Integer> others) {
        List<DirectedLink> directed = new ArrayList<>();
        if (!direction.equals("outbound")) {
            directed.addAll(directedLinks(others, group));
        }
        if (!direction.equals("inbound")) {
            directed.addAll(directedLinks(group, others));
        }
        return directed;
    }

    /**
     * Claims the links, whose counters later verify the fault. Links change one at a time, and the order matters: a
     * leader that loses its inbound links first still delivers its last entry, so its log is not truncated later. The
     * seed therefore chooses the order.
     */
    final void claim(List<DirectedLink> directed, UnaryOperator<LinkRule> wish) {
        if (directed.isEmpty()) {
            throw new FaultException(
                    spec.id() + " of " + spec.target() + " leaves no link to inject the fault into; use fewer brokers");
        }
        List<DirectedLink> order = new ArrayList<>(directed);
        Collections.shuffle(order, random());
        for (DirectedLink directedLink : order) {
            before.putIfAbsent(directedLink, links().counters(directedLink.from(), directedLink.to()));
            claimed.put(directedLink, claim(directedLink, wish));
        }
    }

    private Claim claim(DirectedLink directedLink, UnaryOperator<LinkRule> wish) {
        try {
            return claims.claim(directedLink.from(), directedLink.to(), wish);
        } catch (UnsupportedOperationException impossible) {
            throw new FaultException(spec.id() + " is not possible here: " + impossible.getMessage(), impossible);
        }
    }

    /** Releases one link. */
    final void release(DirectedLink directedLink) {
        Claim claim = claimed.remove(directedLink);
        if (claim != null) {
            claims.release(claim);
        }
    }

    /** Returns the links that are claimed now, in the order of their claims. */
    final List<DirectedLink> claimed() {
        return List.copyOf(claimed.keySet());
    }

    /**
     * Waits until the links have counted something since the fault was armed; tells how much.
     *
     * @throws FaultException if they have not in time
     */
    final String proofBy(String what, ToLongFunction<LinkCounters> counter) {
        FaultContext.await(
                PROOF_TIMEOUT,
                "anything " + what + " on " + before.keySet(),
                () -> hasCounted(counter),
                () -> "no link counted any");
        return what + " by link: " + counts(counter);
    }

    /** Whether the links have counted something since the fault was armed. */
    final boolean hasCounted(ToLongFunction<LinkCounters> counter) {
        return counts(counter).values().stream().anyMatch(count -> count > 0);
    }

    /**
     * Verifies a cut by the counters, or else by a probe that gets no response, since two brokers may have no traffic.
     */
    final String proofOfSilence() {
        try {
            if (!links().count()) {
                throw new FaultException("these links do not count what they stop");
            }
            return proofBy("stopped", LinkCounters::stopped);
        } catch (FaultException quiet) {
            DirectedLink directedLink = claimed().stream()
                    .filter(candidate -> candidate.to() != Links.CLIENTS)
                    .findFirst()
                    .orElseThrow(() -> quiet);
            if (links().probe(directedLink.from(), directedLink.to(), PROBE_TIMEOUT)
                    .isPresent()) {
                throw new FaultException(
                        "a connection " + directedLink + " got a response though the link is cut", quiet);
            }
            return "nothing was counted on " + claimed() + "; a connection " + directedLink + " got no response within "
                    + PROBE_TIMEOUT.toMillis() + " ms";
        }
    }

    private Map<DirectedLink, Long> counts(ToLongFunction<LinkCounters> counter) {
        return before.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> counter.applyAsLong(links().counters(
                                        entry.getKey().from(), entry.getKey().to())
                                .since(entry.getValue())),
                        (one, other) -> one,
                        LinkedHashMap::new));
    }

    @Override
    public void disarm() {
        claimed().forEach(this::release);
    }
}

package io.flotilla.chaos.net;

import io.flotilla.chaos.fault.FaultSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/**
 * N10: limits each link to or from the targets, as {@code direction} says, to {@code kbit} kbit/s, 64 to 10,000. With
 * {@code clients=true} it also limits the clients' links.
 */
final class ThrottledLinks extends LinkFault {
    private static final int BYTES_PER_KBIT = 125;

    private final long bytesPerSecond;
    private final String direction;
    private final boolean clients;

    ThrottledLinks(FaultSpec spec, long seed, LinkClaims claims, TargetResolver targetResolver) {
        super(spec, seed, claims, targetResolver);
        this.bytesPerSecond = BYTES_PER_KBIT * parameters().number("kbit", 1_000, 64, 10_000);
        this.direction = parameters().choice("direction", "both", "inbound", "outbound");
        this.clients = parameters().choice("clients", "false", "true").equals("true");
        parameters().requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        SortedSet<Integer> group = targeted();
        List<Integer> others = new ArrayList<>(links().nodes());
        if (clients) {
            others.add(Links.CLIENTS);
        }
        claim(
                directedLinks(direction, group, others).stream().distinct().toList(),
                rule -> rule.withRate(bytesPerSecond));
        return List.copyOf(group);
    }

    @Override
    public String verify() {
        return proofBy("narrowed", LinkCounters::narrowed);
    }
}

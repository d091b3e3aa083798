package io.flotilla.chaos.net;

import io.flotilla.chaos.fault.FaultSpec;
import java.util.List;
import java.util.SortedSet;

/**
 * N9 for links that carry streams: flips one bit per {@code every.kib} KiB on average, 1 to 65,536, in the Raft traffic
 * between the targets and all other brokers. Client traffic and gRPC calls between brokers are left alone: only TCP's
 * checksum protects them, so a wrong response there would not be the log's fault.
 */
final class CorruptingLinks extends LinkFault {
    private static final int BYTES_PER_KIB = 1 << 10;

    private final BitFlips flips;

    CorruptingLinks(FaultSpec spec, long seed, LinkClaims claims, TargetResolver targetResolver) {
        super(spec, seed, claims, targetResolver);
        this.flips = new BitFlips(BYTES_PER_KIB * parameters().number("every.kib", 256, 1, 1 << 16), seed);
        parameters().requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        SortedSet<Integer> group = targeted();
        claim(
                directedLinks("both", group, links().nodes()).stream()
                        .distinct()
                        .toList(),
                rule -> rule.withFlips(flips));
        return List.copyOf(group);
    }

    /**
     * A receiver that accepts corrupt bytes is the bug that this fault looks for, so rejected connections are required.
     */
    @Override
    public String verify() {
        return "bits " + proofBy("flipped", LinkCounters::flipped) + "; connections "
                + proofBy("given up", LinkCounters::givenUp);
    }
}

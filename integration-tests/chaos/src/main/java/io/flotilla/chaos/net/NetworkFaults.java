package io.flotilla.chaos.net;

import io.flotilla.chaos.fault.FaultId;
import io.flotilla.chaos.fault.FaultRegistry;
import java.util.Set;

/** Registers the network faults for any implementation of {@link Links}. */
public final class NetworkFaults {
    /** The kinds that links support if they carry streams. */
    public static final Set<FaultId> OF_STREAMS = Set.of(
            FaultId.PARTITION,
            FaultId.PARTITION_ONE_WAY,
            FaultId.PARTIAL_PARTITION,
            FaultId.RESET,
            FaultId.SLOW_LINK,
            FaultId.DAMAGED_LINK,
            FaultId.NARROW_LINK,
            FaultId.SWIZZLE);

    private NetworkFaults() {}

    /**
     * Adds them to a registry.
     *
     * @param packets whether the links carry packets, which can be lost, rather than streams
     */
    public static void register(FaultRegistry registry, Links links, TargetResolver targetResolver, boolean packets) {
        LinkClaims claims = new LinkClaims(links);
        registry.put(FaultId.PARTITION, (spec, seed) -> new Partition(spec, seed, claims, targetResolver));
        registry.put(
                FaultId.PARTITION_ONE_WAY, (spec, seed) -> new OneWayPartition(spec, seed, claims, targetResolver));
        registry.put(
                FaultId.PARTIAL_PARTITION, (spec, seed) -> new PartialPartition(spec, seed, claims, targetResolver));
        registry.put(FaultId.RESET, (spec, seed) -> new ResetLinks(spec, seed, claims, targetResolver));
        registry.put(FaultId.SLOW_LINK, (spec, seed) -> new SlowLinks(spec, seed, claims, targetResolver));
        registry.put(FaultId.NARROW_LINK, (spec, seed) -> new ThrottledLinks(spec, seed, claims, targetResolver));
        registry.put(FaultId.SWIZZLE, (spec, seed) -> new Swizzle(spec, seed, claims, targetResolver));
        if (packets) {
            registry.put(FaultId.LOSSY_LINK, (spec, seed) -> new LossyLinks(spec, seed, claims, targetResolver));
            registry.exclude(
                    FaultId.DAMAGED_LINK, "packet filters change no bits; proxies do, with brokers on loopback");
        } else {
            registry.put(FaultId.DAMAGED_LINK, (spec, seed) -> new CorruptingLinks(spec, seed, claims, targetResolver));
            registry.exclude(
                    FaultId.LOSSY_LINK,
                    "proxies pass on streams, which have no packets that could be lost; use network namespaces, as root");
        }
    }
}

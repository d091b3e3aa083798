package io.flotilla.broker.peer.address;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.SeedList;
import io.flotilla.broker.identity.Identity;
import io.flotilla.broker.identity.Membership;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One search for a broker. It calls Identify at each candidate address in turn, and then at those that the seeds know.
 *
 * <p>Threading: its steps run one after another, so it needs no lock.
 */
final class PeerSearch {
    private final int brokerId;
    private final BrokerConfig config;
    private final Identity self;
    private final Map<Integer, HostPort> ownAddresses;
    private final Function<HostPort, CompletableFuture<BrokerLocation>> identify;
    private final Set<HostPort> tried = new HashSet<>();
    private final List<String> failures = new ArrayList<>();
    private final List<String> conflicts = new ArrayList<>();
    private Optional<HostPort> duplicate = Optional.empty();

    /** @param located the gRPC addresses of this broker and of those that it has found */
    PeerSearch(
            int brokerId,
            BrokerConfig config,
            Identity self,
            Map<Integer, HostPort> located,
            Function<HostPort, CompletableFuture<BrokerLocation>> identify) {
        this.brokerId = brokerId;
        this.config = config;
        this.self = self;
        this.ownAddresses = BrokerLocation.withSeeds(located, config.seeds());
        this.identify = identify;
    }

    /** Fails with BROKER_NOT_AVAILABLE and the reason for each address. */
    CompletableFuture<BrokerLocation> run(List<HostPort> candidates) {
        CompletableFuture<BrokerLocation> found = firstOf(candidates);
        for (SeedList.Seed seed : config.seeds().seeds()) {
            if (seed.nodeId() != brokerId && seed.nodeId() != config.nodeId()) {
                HostPort address = ownAddresses.getOrDefault(seed.nodeId(), seed.grpc());
                found = found.exceptionallyCompose(
                        notYet -> identify.apply(address).thenCompose(this::followHints));
            }
        }
        return found.exceptionally(last -> {
            throw notFound();
        });
    }

    /** Returns why brokers that responded were rejected. Only an operator can resolve these. */
    List<String> conflicts() {
        return conflicts;
    }

    /** Returns the address of another process with this broker's identity, if the search met one. */
    Optional<HostPort> duplicate() {
        return duplicate;
    }

    private CompletableFuture<BrokerLocation> followHints(BrokerLocation seed) {
        return firstOf(Stream.of(seed.brokers(), seed.announced())
                .flatMap(addresses -> Stream.ofNullable(addresses.get(brokerId)))
                .toList());
    }

    private CompletableFuture<BrokerLocation> firstOf(List<HostPort> addresses) {
        CompletableFuture<BrokerLocation> found = CompletableFuture.failedFuture(notFound());
        for (HostPort address : addresses) {
            if (tried.add(address)) {
                found = found.exceptionallyCompose(notYet -> probe(address));
            }
        }
        return found;
    }

    private CompletableFuture<BrokerLocation> probe(HostPort address) {
        return identify.apply(address)
                .thenApply(other -> requirePeer(address, other))
                .thenCompose(this::requireNoDuplicate)
                .whenComplete((found, failure) -> {
                    if (failure != null) {
                        failures.add(String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure)
                                .getMessage()));
                    }
                });
    }

    private BrokerLocation requirePeer(HostPort address, BrokerLocation other) {
        // A seed may not have finished forming the cluster yet.
        if (other.clusterId().isPresent()
                && !other.clusterId().equals(self.membership().map(Membership::clusterId))) {
            throw conflict(address + " belongs to cluster " + other.clusterId().get());
        }
        if (other.peer().nodeId() != brokerId) {
            throw conflict(address + " is broker " + other.peer().nodeId());
        }
        boolean isConfigured = config.seeds().seeds().contains(new SeedList.Seed(brokerId, address));
        // cluster.seeds may have other names than the advertised ones, and releases before 0.4.0 report only the
        // former.
        boolean sharesSeed = config.seeds().seeds().stream()
                .anyMatch(seed -> seed.grpc().equals(other.brokers().get(seed.nodeId())));
        if (!isConfigured && !sharesSeed && other.contradicts(ownAddresses)) {
            throw conflict(address + " seems to belong to another copy of this cluster: it has the brokers at "
                    + other.brokers() + ", not at " + ownAddresses
                    + "; if it is no copy, restart both brokers with the same cluster.seeds");
        }
        return other;
    }

    /** If the other broker knows this one at another address, either this one has moved or it runs on a copy of a disk. */
    private CompletableFuture<BrokerLocation> requireNoDuplicate(BrokerLocation other) {
        HostPort own = config.advertised().grpc();
        HostPort known = other.brokers().getOrDefault(config.nodeId(), own);
        if (known.equals(own)) {
            return CompletableFuture.completedFuture(other);
        }
        return identify.apply(known).handle((there, gone) -> {
            // The former name may still lead to this process.
            if (there != null
                    && there.peer().equals(self.peerId())
                    && !there.grpc().equals(own)) {
                duplicate = Optional.of(known);
                throw conflict("it works with another process of broker " + config.nodeId() + " at " + known);
            }
            return other;
        });
    }

    private Refused conflict(String reason) {
        conflicts.add(reason);
        return new Refused(ErrorCode.BROKER_NOT_AVAILABLE, reason);
    }

    private Refused notFound() {
        return new Refused(
                ErrorCode.BROKER_NOT_AVAILABLE,
                failures.isEmpty()
                        ? "the address of broker " + brokerId + " is unknown"
                        : "broker " + brokerId + ": " + String.join("; ", failures));
    }
}

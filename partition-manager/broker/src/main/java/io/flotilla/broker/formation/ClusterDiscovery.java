package io.flotilla.broker.formation;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.ConfigException;
import io.flotilla.broker.config.SeedList;
import io.flotilla.broker.config.SeedList.Seed;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Identity;
import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.internal.v1.IdentifyRequest;
import io.flotilla.broker.internal.v1.IdentifyResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.dial.OtherServer;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the seeds until this broker knows its cluster, and then stores the membership in the data directory. */
public final class ClusterDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiscovery.class);
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** How often the log reports what is still missing. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

    private final BrokerConfig config;
    private final DataDirectory directory;
    private final PeerClient peerClient;

    /** The seeds whose address did not lead to a gRPC server in the last poll. */
    private final List<Seed> nonGrpcSeeds = new ArrayList<>();

    private long nextReportNanos = System.nanoTime() + Duration.ofSeconds(1).toNanos();

    public ClusterDiscovery(BrokerConfig config, DataDirectory directory, PeerClient peerClient) {
        this.config = config;
        this.directory = directory;
        this.peerClient = peerClient;
    }

    /**
     * Blocks until this broker belongs to a cluster, and returns the stored membership.
     *
     * @param stop ends the discovery when it reaches zero
     * @throws InterruptedException if stopped or interrupted
     * @throws IOException if the membership cannot be written
     * @throws ConfigException if the data directory and a seed belong to different clusters
     */
    public Membership run(CountDownLatch stop) throws InterruptedException, IOException {
        while (true) {
            Optional<Membership> known = directory.identity().membership();
            if (known.isPresent()) {
                requireOwnCluster();
                return known.get();
            }
            FormationDecision formationDecision =
                    FormationRules.decide(config.nodeId(), config.seeds(), responses(), nonGrpcSeeds);
            if (formationDecision instanceof FormationDecision.Join belong) {
                directory.join(belong.membership());
                LOG.info(
                        "{} cluster={} voters={}",
                        belong.formed() ? "formed" : "joined",
                        belong.membership().clusterId(),
                        belong.membership().voters().stream().map(Peer::id).toList());
                continue;
            }
            report(formationDecision);
            if (stop.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new InterruptedException("the search for a cluster was stopped");
            }
        }
    }

    /**
     * Checks that the seeds belong to the data directory's cluster. Seeds that are down are ignored, since the whole cluster may
     * be starting. Blocks for at most two seconds.
     *
     * @throws ConfigException if the data directory and a seed belong to different clusters, or the directory is a copy of a running broker's
     */
    public void requireOwnCluster() {
        peerClient.locator().requireNoDuplicate();
        Optional<Membership> own = directory.identity().membership();
        if (own.isEmpty()) {
            return;
        }
        FormationRules.foreignTo(own.get(), responses()).ifPresent(reason -> {
            throw new ConfigException(
                    "data directory " + directory.path() + " belongs to cluster "
                            + own.get().clusterId() + ", but " + reason,
                    "correct data.dir or cluster.seeds");
        });
    }

    private void report(FormationDecision formationDecision) {
        if (System.nanoTime() - nextReportNanos < 0) {
            return;
        }
        nextReportNanos = System.nanoTime() + REPORT_INTERVAL.toNanos();
        if (formationDecision instanceof FormationDecision.Blocked blocked) {
            LOG.error("cannot form or join a cluster: {}", blocked.reason());
        } else if (formationDecision instanceof FormationDecision.Wait wait) {
            String nameless = unresolved(config.seeds());
            if (nameless.isEmpty()) {
                LOG.info("waiting for a cluster: {}", wait.reason());
            } else {
                LOG.warn(
                        "waiting for a cluster: {}; this machine cannot resolve {}: correct cluster.seeds, or its"
                                + " names",
                        wait.reason(),
                        nameless);
            }
        }
    }

    /** Returns the hosts that cannot be resolved, separated by commas. They may resolve later, as when brokers start together. */
    static String unresolved(SeedList seeds) {
        return seeds.seeds().stream()
                .map(seed -> seed.grpc().host())
                .distinct()
                .filter(host -> new InetSocketAddress(host, 0).isUnresolved())
                .collect(Collectors.joining(", "));
    }

    private Map<Integer, SeedResponse> responses() {
        nonGrpcSeeds.clear();
        Map<Integer, CompletableFuture<SeedResponse>> asked = new HashMap<>();
        for (Seed seed : config.seeds().seeds()) {
            asked.put(
                    seed.nodeId(),
                    seed.nodeId() == config.nodeId()
                            ? CompletableFuture.completedFuture(own())
                            : identify(seed.grpc()));
        }
        Map<Integer, SeedResponse> responses = new HashMap<>();
        asked.forEach((nodeId, asking) -> {
            try {
                responses.put(nodeId, asking.join());
            } catch (CompletionException unreachable) {
                LOG.debug("seed {} does not respond", nodeId, unreachable);
                if (OtherServer.isBehind(unreachable)) {
                    config.seeds().find(nodeId).ifPresent(nonGrpcSeeds::add);
                }
            }
        });
        return responses;
    }

    private CompletableFuture<SeedResponse> identify(HostPort address) {
        return peerClient
                .call(
                        address,
                        PeerClient.SHORT_DEADLINE,
                        InternalServiceGrpc.getIdentifyMethod(),
                        IdentifyRequest.getDefaultInstance())
                .thenApply(ClusterDiscovery::result);
    }

    private SeedResponse own() {
        Identity identity = directory.identity();
        HostPort raft = config.advertised().internal();
        return new SeedResponse(
                new Peer(identity.peerId(), raft.host(), raft.port()),
                identity.membership(),
                config.seeds().toString());
    }

    private static SeedResponse result(IdentifyResponse response) {
        return new SeedResponse(
                new Peer(
                        PeerId.of(response.getNodeId(), response.getDirectoryId()),
                        response.getRaftHost(),
                        response.getRaftPort()),
                IdentifyClient.membershipIn(response),
                response.getSeedList());
    }
}

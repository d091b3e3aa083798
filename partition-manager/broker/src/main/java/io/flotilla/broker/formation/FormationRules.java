package io.flotilla.broker.formation;

import io.flotilla.broker.config.SeedList;
import io.flotilla.broker.config.SeedList.Seed;
import io.flotilla.broker.formation.FormationDecision.Blocked;
import io.flotilla.broker.formation.FormationDecision.Join;
import io.flotilla.broker.formation.FormationDecision.Wait;
import io.flotilla.broker.identity.Membership;
import io.flotilla.protocol.dial.OtherServer;
import io.flotilla.raftlog.raft.Peer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The rules by which an empty broker forms or joins a cluster. Pure: the same responses give the same decision. */
final class FormationRules {
    private static final int CLUSTER_ID_BYTES = 16;

    private FormationRules() {}

    /**
     * @param selfNodeId node id of the deciding broker, which belongs to no cluster
     * @param seeds its configured seeds
     * @param responses the seeds' responses by their node id in the seed list, including its own if it is a seed
     * @param nonGrpcSeeds seeds at whose address something other than a gRPC server responds
     */
    static FormationDecision decide(
            int selfNodeId, SeedList seeds, Map<Integer, SeedResponse> responses, Collection<Seed> nonGrpcSeeds) {
        FormationDecision formationDecision = decide(selfNodeId, seeds, responses);
        return formationDecision instanceof Wait && !nonGrpcSeeds.isEmpty()
                ? new Blocked(nonGrpcSeeds.stream()
                        .map(seed -> "seed " + seed + ": " + OtherServer.remedyFor(seed.grpc()))
                        .collect(Collectors.joining("; ")))
                : formationDecision;
    }

    static FormationDecision decide(int selfNodeId, SeedList seeds, Map<Integer, SeedResponse> responses) {
        Map<Integer, SeedResponse> bySeed = new TreeMap<>(responses);
        for (Map.Entry<Integer, SeedResponse> response : bySeed.entrySet()) {
            int reportedId = response.getValue().self().id().nodeId();
            if (reportedId != response.getKey()) {
                return new Blocked("seed "
                        + seeds.find(response.getKey()).map(Seed::toString).orElse("?") + " identifies itself as node "
                        + reportedId + "; correct cluster.seeds or that broker's node.id");
            }
        }
        Map<String, Membership> clusters = new TreeMap<>();
        bySeed.values().stream()
                .flatMap(response -> response.membership().stream())
                .forEach(membership -> clusters.putIfAbsent(membership.clusterId(), membership));
        return clusters.isEmpty()
                ? decideAmongEmpty(selfNodeId, seeds, bySeed)
                : decideAmong(List.copyOf(clusters.values()), bySeed);
    }

    /** Describes a seed that belongs to a different cluster than {@code own}, if there is one. */
    static Optional<String> foreignTo(Membership own, Map<Integer, SeedResponse> responses) {
        return new TreeMap<>(responses)
                .entrySet().stream()
                        .flatMap(response -> response.getValue().membership().stream()
                                .map(Membership::clusterId)
                                .filter(clusterId -> !clusterId.equals(own.clusterId()))
                                .map(clusterId -> "seed " + response.getKey() + " belongs to cluster " + clusterId))
                        .findFirst();
    }

    /** A seed already belongs to a cluster, so no new one may form. Its voter list determines whether this broker votes. */
    private static FormationDecision decideAmong(List<Membership> clusters, Map<Integer, SeedResponse> responses) {
        if (clusters.size() == 1) {
            return new Join(clusters.get(0), false);
        }
        String found = responses.entrySet().stream()
                .filter(response -> response.getValue().membership().isPresent())
                .map(response -> "node " + response.getKey() + " in "
                        + response.getValue()
                                .membership()
                                .map(Membership::clusterId)
                                .orElseThrow())
                .collect(Collectors.joining(", "));
        return new Blocked("the seeds belong to different clusters: " + found
                + "; correct cluster.seeds, or empty the data directories of the broker that is wrong");
    }

    private static FormationDecision decideAmongEmpty(
            int selfNodeId, SeedList seeds, Map<Integer, SeedResponse> responses) {
        Optional<FormationDecision> disagreement = disagreement(seeds, responses);
        if (disagreement.isPresent()) {
            return disagreement.get();
        }
        List<Seed> missing = seeds.seeds().stream()
                .filter(seed -> !responses.containsKey(seed.nodeId()))
                .toList();
        if (!missing.isEmpty()) {
            return new Wait("no response yet from "
                    + missing.stream().map(Seed::toString).collect(Collectors.joining(", ")));
        }
        if (seeds.find(selfNodeId).isEmpty()) {
            return new Wait("the seeds have not formed a cluster yet");
        }
        List<Peer> voters = responses.values().stream().map(SeedResponse::self).toList();
        return new Join(new Membership(clusterIdOf(voters), voters), true);
    }

    private static Optional<FormationDecision> disagreement(SeedList seeds, Map<Integer, SeedResponse> responses) {
        return responses.entrySet().stream()
                .filter(response -> !response.getValue().seedList().equals(seeds.toString()))
                .findFirst()
                .map(response ->
                        new Blocked("cluster.seeds differs: here it is " + seeds + ", at node " + response.getKey()
                                + " it is " + response.getValue().seedList() + "; make them equal on every broker"));
    }

    /** Derives the id from the voters' identities, so that all of them compute the same one without an election. */
    private static String clusterIdOf(List<Peer> voters) {
        String identities =
                voters.stream().map(voter -> voter.id().value()).sorted().collect(Collectors.joining(","));
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(("flotilla-cluster:" + identities).getBytes(StandardCharsets.UTF_8));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(digest, CLUSTER_ID_BYTES));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }
}

package io.flotilla.broker.formation;

import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.internal.v1.ClusterMembership;
import io.flotilla.broker.internal.v1.IdentifyResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.peer.InternalRequests;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Asks other brokers to which cluster they belong. Threading: thread-safe. */
public final class IdentifyClient {
    private final int self;
    private final PeerClient peerClient;

    public IdentifyClient(int self, PeerClient peerClient) {
        this.self = self;
        this.peerClient = peerClient;
    }

    /** Returns the sorted ids of the other brokers among the seeds, the last known voters and the image.
     * Without an image, those that have called this broker take its place. */
    public List<Integer> otherBrokers(MetadataImage image) {
        Collection<Integer> known = image.version() > 0
                ? image.brokers().keySet()
                : peerClient.locator().announcedBrokers();
        return Stream.concat(peerClient.contacts().brokerIds().stream(), known.stream())
                .filter(id -> id != self)
                .distinct()
                .sorted()
                .toList();
    }

    /** Completes with empty if the broker does not respond within two seconds, or does not belong to the image's cluster. */
    public CompletableFuture<Optional<Membership>> membershipOf(int brokerId, MetadataImage image) {
        return peerClient
                .call(
                        brokerId,
                        image,
                        PeerClient.SHORT_DEADLINE,
                        InternalServiceGrpc.getIdentifyMethod(),
                        peerClient.locator().announcement())
                .thenApply(response -> membershipIn(response)
                        .filter(theirs -> response.getNodeId() == brokerId
                                && theirs.clusterId().equals(image.clusterId())))
                .exceptionally(noResponse -> Optional.empty());
    }

    static Optional<Membership> membershipIn(IdentifyResponse response) {
        if (!response.hasMembership()) {
            return Optional.empty();
        }
        ClusterMembership wire = response.getMembership();
        return Optional.of(new Membership(
                wire.getClusterId(),
                wire.getVotersList().stream()
                        .map(voter -> new Peer(new PeerId(voter.getPeerId()), voter.getRaftHost(), voter.getRaftPort()))
                        .toList(),
                wire.getRecoveriesList().stream().map(InternalRequests::groupOf).toList()));
    }
}

package io.flotilla.broker.formation;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Identity;
import io.flotilla.broker.internal.v1.ClusterMembership;
import io.flotilla.broker.internal.v1.IdentifyRequest;
import io.flotilla.broker.internal.v1.IdentifyResponse;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.Voter;
import io.flotilla.broker.peer.InternalEndpoint;
import io.flotilla.broker.peer.address.PeerLocator;

/** Serves Identify, by which other brokers learn this broker's identity, cluster and addresses. */
public final class IdentifyService {
    private final BrokerConfig config;
    private final DataDirectory directory;
    private final PeerLocator locator;

    public IdentifyService(BrokerConfig config, DataDirectory directory, PeerLocator locator) {
        this.config = config;
        this.directory = directory;
        this.locator = locator;
    }

    public void addTo(InternalEndpoint endpoint) {
        endpoint.serveAnyCluster(InternalServiceGrpc.getIdentifyMethod(), this::identify);
    }

    private IdentifyResponse identify(IdentifyRequest request) {
        Identity identity = directory.identity(); // always durable
        IdentifyResponse.Builder response = IdentifyResponse.newBuilder()
                .setNodeId(identity.nodeId())
                .setDirectoryId(identity.directoryId())
                .setRaftHost(config.advertised().internal().host())
                .setRaftPort(config.advertised().internal().port())
                .setSeedList(config.seeds().toString());
        identity.membership().ifPresent(membership -> {
            ClusterMembership.Builder wire = ClusterMembership.newBuilder().setClusterId(membership.clusterId());
            membership
                    .voters()
                    .forEach(peer -> wire.addVoters(Voter.newBuilder()
                            .setPeerId(peer.id().value())
                            .setRaftHost(peer.host())
                            .setRaftPort(peer.port())));
            membership.recoveries().forEach(group -> wire.addRecoveries(group.toString()));
            response.setMembership(wire);
        });
        locator.onIdentify(request, response);
        return response.build();
    }
}

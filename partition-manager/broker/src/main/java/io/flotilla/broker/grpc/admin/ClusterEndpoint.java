package io.flotilla.broker.grpc.admin;

import io.flotilla.broker.grpc.auth.CallAuthorizer;
import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.grpc.wire.UnaryResponder;
import io.flotilla.broker.grpc.wire.WireIds;
import io.flotilla.broker.grpc.wire.WireTimes;
import io.flotilla.broker.health.PartitionStatus;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.metadata.Quorum;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.FeatureLevels;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.v1.BrokerDescription;
import io.flotilla.protocol.v1.CheckPermissionRequest;
import io.flotilla.protocol.v1.CheckPermissionResponse;
import io.flotilla.protocol.v1.ClusterServiceGrpc.ClusterServiceImplBase;
import io.flotilla.protocol.v1.DecommissionBrokerRequest;
import io.flotilla.protocol.v1.DecommissionBrokerResponse;
import io.flotilla.protocol.v1.DescribeBrokerRequest;
import io.flotilla.protocol.v1.DescribeBrokerResponse;
import io.flotilla.protocol.v1.DescribeClusterRequest;
import io.flotilla.protocol.v1.DescribeClusterResponse;
import io.flotilla.protocol.v1.DrainBrokerRequest;
import io.flotilla.protocol.v1.DrainBrokerResponse;
import io.flotilla.protocol.v1.RebalanceClusterRequest;
import io.flotilla.protocol.v1.RebalanceClusterResponse;
import io.flotilla.protocol.v1.UpgradeClusterRequest;
import io.flotilla.protocol.v1.UpgradeClusterResponse;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Implements {@code flotilla.v1.ClusterService}. */
public final class ClusterEndpoint extends ClusterServiceImplBase {

    private final BrokerMetadata metadata;
    private final BrokerDescriber self;
    private final ControlRequests requests;
    private final UnaryResponder responder;

    /** Does not use the request threads, which may all wait for the disk. */
    private final UnaryResponder directResponder;

    public ClusterEndpoint(
            BrokerMetadata metadata,
            BrokerDescriber self,
            ControlRequests requests,
            ErrorResponses errors,
            Executor executor) {

        this.metadata = metadata;
        this.self = self;
        this.requests = requests;
        this.responder = new UnaryResponder(errors, executor);
        this.directResponder = new UnaryResponder(errors, Runnable::run);
    }

    @Override
    public void describeCluster(DescribeClusterRequest request, StreamObserver<DescribeClusterResponse> observer) {
        responder.send(observer, null, () -> CompletableFuture.completedFuture(describeCluster()));
    }

    private DescribeClusterResponse describeCluster() {
        MetadataImage image = metadata.image();
        Quorum quorum = metadata.quorum();
        BrokerLoads loads = BrokerLoads.of(image);
        DescribeClusterResponse.Builder response = DescribeClusterResponse.newBuilder()
                .setClusterId(image.clusterId())
                .setMetadataVersion(image.version())
                .setFeatureLevel(image.featureLevel())
                .setSupportedFeatureLevel(FeatureLevels.SUPPORTED.max())
                .addAllMetadataVoterBrokerIds(quorum.voters().stream().sorted().toList());
        quorum.leader().ifPresent(response::setMetadataLeaderBrokerId);
        image.brokers().values().forEach(broker -> response.addBrokers(describe(broker, loads)));
        return response.build();
    }

    /** The numbers of leaderships and of replicas, by broker id. */
    private record BrokerLoads(Map<Integer, Integer> leaders, Map<Integer, Integer> replicas) {
        static BrokerLoads of(MetadataImage image) {
            Map<Integer, Integer> leaders = new HashMap<>();
            Map<Integer, Integer> replicas = new HashMap<>();
            for (Topic topic : image.topics().values()) {
                for (PartitionAssignment partition : topic.partitions()) {
                    PartitionStatus.recordedLeader(image, partition)
                            .ifPresent(leader -> leaders.merge(leader, 1, Integer::sum));
                    partition.replicas().forEach(replica -> replicas.merge(replica.nodeId(), 1, Integer::sum));
                }
            }
            return new BrokerLoads(leaders, replicas);
        }
    }

    private static BrokerDescription describe(BrokerRegistration broker, BrokerLoads loads) {
        BrokerDescription.Builder description = BrokerDescription.newBuilder()
                .setEndpoint(TopicDescriptions.endpoint(broker))
                .setRack(broker.rack())
                .setDirectoryId(broker.directoryId())
                .setRegisteredAt(WireTimes.timestamp(broker.registeredAtMillis()))
                .setLeaderCount(loads.leaders().getOrDefault(broker.id(), 0))
                .setReplicaCount(loads.replicas().getOrDefault(broker.id(), 0))
                .setDraining(broker.status().draining())
                .setLeaving(broker.status().leaving())
                .setDiskFull(broker.status().diskFull());
        if (broker.status().isFenced()) {
            description.setFencedSince(WireTimes.timestamp(broker.status().fencedAtMillis()));
        }
        return description.build();
    }

    @Override
    public void drainBroker(DrainBrokerRequest request, StreamObserver<DrainBrokerResponse> observer) {
        responder.send(
                observer,
                null,
                () -> CallAuthorizer.current()
                        .audited(
                                (request.getDraining() ? "drained broker " : "undrained broker ")
                                        + request.getBrokerId(),
                                requests.drain(request.getBrokerId(), request.getDraining())),
                broker -> DrainBrokerResponse.newBuilder()
                        .setBroker(describe(broker, BrokerLoads.of(metadata.image())))
                        .build());
    }

    @Override
    public void decommissionBroker(
            DecommissionBrokerRequest request, StreamObserver<DecommissionBrokerResponse> observer) {
        responder.send(
                observer,
                null,
                () -> CallAuthorizer.current()
                        .audited(
                                "started to decommission broker " + request.getBrokerId(),
                                requests.decommission(
                                        WireIds.chosenOperation(request.getOperationId()), request.getBrokerId())),
                operation -> DecommissionBrokerResponse.newBuilder()
                        .setOperation(OperationDescriptions.describe(operation, metadata.image()))
                        .build());
    }

    @Override
    public void rebalanceCluster(RebalanceClusterRequest request, StreamObserver<RebalanceClusterResponse> observer) {
        responder.send(
                observer,
                null,
                () -> requests.rebalance(WireIds.chosenOperation(request.getOperationId())),
                operation -> RebalanceClusterResponse.newBuilder()
                        .setOperation(OperationDescriptions.describe(operation, metadata.image()))
                        .build());
    }

    @Override
    public void upgradeCluster(UpgradeClusterRequest request, StreamObserver<UpgradeClusterResponse> observer) {
        responder.send(
                observer,
                null,
                () -> requests.raiseFeatureLevel(request.getFeatureLevel()),
                level -> UpgradeClusterResponse.newBuilder()
                        .setFeatureLevel(level)
                        .build());
    }

    /** {@code RequiredPermissions} has checked the permission. */
    @Override
    public void checkPermission(CheckPermissionRequest request, StreamObserver<CheckPermissionResponse> observer) {
        responder.send(
                observer, null, () -> CompletableFuture.completedFuture(CheckPermissionResponse.getDefaultInstance()));
    }

    @Override
    public void describeBroker(DescribeBrokerRequest request, StreamObserver<DescribeBrokerResponse> observer) {
        directResponder.send(
                observer, null, () -> CompletableFuture.completedFuture(self.describe(request, metadata.image())));
    }
}

package io.flotilla.broker.grpc.admin;

import io.flotilla.broker.grpc.auth.CallAuthorizer;
import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.grpc.wire.UnaryResponder;
import io.flotilla.broker.peer.recovery.ClusterRecovery;
import io.flotilla.protocol.v1.RecoverClusterRequest;
import io.flotilla.protocol.v1.RecoverClusterResponse;
import io.flotilla.protocol.v1.RecoveryServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.Executor;

/** Implements {@code flotilla.v1.RecoveryService}. */
public final class RecoveryEndpoint extends RecoveryServiceGrpc.RecoveryServiceImplBase {
    private final ClusterRecovery recovery;
    private final UnaryResponder responder;

    public RecoveryEndpoint(ClusterRecovery recovery, ErrorResponses errors, Executor executor) {
        this.recovery = recovery;
        this.responder = new UnaryResponder(errors, executor);
    }

    @Override
    public void recoverCluster(RecoverClusterRequest request, StreamObserver<RecoverClusterResponse> observer) {
        List<Integer> lost = request.getLostBrokerIdsList();
        responder.send(
                observer,
                null,
                () -> lost.isEmpty()
                        ? recovery.recover(lost)
                        : CallAuthorizer.current()
                                .audited("recovered the cluster without brokers " + lost, recovery.recover(lost)));
    }
}

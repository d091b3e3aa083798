package io.flotilla.broker.grpc.admin;

import io.flotilla.broker.grpc.wire.ErrorResponses;
import io.flotilla.broker.grpc.wire.UnaryResponder;
import io.flotilla.broker.grpc.wire.WireIds;
import io.flotilla.protocol.v1.ChangeReplicationFactorRequest;
import io.flotilla.protocol.v1.ChangeReplicationFactorResponse;
import io.flotilla.protocol.v1.MovePartitionRequest;
import io.flotilla.protocol.v1.MovePartitionResponse;
import io.flotilla.protocol.v1.PartitionServiceGrpc.PartitionServiceImplBase;
import io.flotilla.protocol.v1.RecoverPartitionRequest;
import io.flotilla.protocol.v1.RecoverPartitionResponse;
import io.flotilla.protocol.v1.RestartPartitionEmptyRequest;
import io.flotilla.protocol.v1.RestartPartitionEmptyResponse;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Implements {@code flotilla.v1.PartitionService}. */
public final class PartitionEndpoint extends PartitionServiceImplBase {
    private final ControlRequests requests;
    private final PartitionRecovery recovery;
    private final UnaryResponder responder;

    public PartitionEndpoint(
            ControlRequests requests, PartitionRecovery recovery, ErrorResponses errors, Executor executor) {
        this.requests = requests;
        this.recovery = recovery;
        this.responder = new UnaryResponder(errors, executor);
    }

    @Override
    public void movePartition(MovePartitionRequest request, StreamObserver<MovePartitionResponse> observer) {
        responder.send(
                observer,
                request.getPartition(),
                name -> requests.move(
                        WireIds.chosenOperation(request.getOperationId()), name, request.getBrokerIdsList()),
                operation -> MovePartitionResponse.newBuilder()
                        .setOperation(OperationDescriptions.describe(operation, requests.image()))
                        .build());
    }

    @Override
    public void recoverPartition(RecoverPartitionRequest request, StreamObserver<RecoverPartitionResponse> observer) {
        responder.send(
                observer,
                request.getPartition(),
                name -> recovery.recover(
                        name,
                        new PartitionRecovery.Request(
                                request.getSurvivorBrokerId(),
                                false,
                                request.getAcceptLoss(),
                                request.getOperationId())),
                Function.identity());
    }

    @Override
    public void restartPartitionEmpty(
            RestartPartitionEmptyRequest request, StreamObserver<RestartPartitionEmptyResponse> observer) {
        responder.send(
                observer,
                request.getPartition(),
                name -> recovery.recover(
                        name,
                        new PartitionRecovery.Request(
                                request.getBrokerId(), true, request.getAcceptLoss(), request.getOperationId())),
                recovered -> {
                    RestartPartitionEmptyResponse.Builder response =
                            RestartPartitionEmptyResponse.newBuilder().addAllReplicas(recovered.getReplicasList());
                    return (recovered.hasOperation() ? response.setOperation(recovered.getOperation()) : response)
                            .build();
                });
    }

    @Override
    public void changeReplicationFactor(
            ChangeReplicationFactorRequest request, StreamObserver<ChangeReplicationFactorResponse> observer) {
        responder.send(
                observer,
                null,
                () -> requests.changeReplicationFactor(
                        WireIds.chosenOperation(request.getOperationId()),
                        request.getTopic(),
                        request.getReplicationFactor()),
                operation -> ChangeReplicationFactorResponse.newBuilder()
                        .setOperation(OperationDescriptions.describe(operation, requests.image()))
                        .build());
    }
}

package io.flotilla.broker.peer;

import io.flotilla.broker.internal.v1.Contact;
import io.flotilla.broker.internal.v1.DescribeVotersRequest;
import io.flotilla.broker.internal.v1.DescribeVotersResponse;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.metadata.Quorum;
import io.flotilla.broker.metadata.VoterMetadata;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Handles DescribeVoters: reports the metadata voters and their addresses.
 *
 * <p>Threading: safe for all threads.
 */
public final class DescribeVotersHandler {
    private final BrokerMetadata metadata;
    private final Supplier<Optional<VoterMetadata>> voter;
    private final VoterContacts contacts;

    /** @param voter that of this broker, while it has one */
    public DescribeVotersHandler(
            BrokerMetadata metadata, Supplier<Optional<VoterMetadata>> voter, VoterContacts contacts) {
        this.metadata = metadata;
        this.voter = voter;
        this.contacts = contacts;
    }

    CompletableFuture<DescribeVotersResponse> describe(DescribeVotersRequest request) {
        InternalRequests.requireCluster(metadata.image().clusterId(), request.getClusterId());
        return voter.get()
                .map(VoterMetadata::confirmedVoters)
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()))
                .thenApply(this::toResponse);
    }

    private DescribeVotersResponse toResponse(List<Peer> committed) {
        Quorum quorum = metadata.quorum();
        DescribeVotersResponse.Builder response = DescribeVotersResponse.newBuilder()
                .addAllCommitted(
                        committed.stream().map(Peer::id).map(PeerId::value).toList());
        quorum.leader().ifPresent(response::setLeaderBrokerId);
        for (int id : quorum.voters()) {
            addressOf(id)
                    .ifPresent(grpc -> response.addContacts(Contact.newBuilder()
                            .setBrokerId(id)
                            .setGrpcHost(grpc.host())
                            .setGrpcPort(grpc.port())));
        }
        return response.build();
    }

    private Optional<HostPort> addressOf(int brokerId) {
        return metadata.image()
                .broker(brokerId)
                .map(BrokerRegistration::grpc)
                .map(grpc -> new HostPort(grpc.host(), grpc.port()))
                .or(() -> contacts.addressOf(brokerId));
    }
}

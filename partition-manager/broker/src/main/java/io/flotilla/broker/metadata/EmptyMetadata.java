package io.flotilla.broker.metadata;

import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.Partition.Listening;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The metadata of a broker that neither votes nor follows a voter: an empty image that never changes. */
record EmptyMetadata(MetadataImage image) implements BrokerMetadata {
    @Override
    public Listening listen(Consumer<MetadataImage> listener) {
        listener.accept(image);
        return () -> {};
    }

    @Override
    public CompletableFuture<Outcome> submit(MetadataCommand command) {
        return CompletableFuture.failedFuture(new Refused(ErrorCode.NO_QUORUM, "no metadata voter is known; retry"));
    }

    @Override
    public Quorum quorum() {
        return new Quorum(Optional.empty(), List.of());
    }

    @Override
    public void close() {}
}

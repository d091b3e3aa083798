package io.flotilla.broker.peer.metadata;

import io.flotilla.broker.internal.v1.FollowMetadataResponse;
import io.flotilla.broker.metadata.Quorum;
import io.flotilla.broker.peer.RemoteErrors;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.store.DeltaFormat;
import io.flotilla.metadata.store.ImageFormat;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Optional;

/**
 * The client side of a metadata stream, which turns updates into images.
 *
 * <p>Threading: gRPC calls it serially.
 */
final class MetadataReader implements StreamObserver<FollowMetadataResponse> {
    private final int brokerId;
    private final MetadataFeed feed;
    private final Runnable stop;
    private long version;
    private Optional<MetadataImage> image;
    private boolean ended;

    /**
     * @param version of the caller's image
     * @param image that image, if the stream sends deltas from it
     * @param stop cancels the stream
     */
    MetadataReader(int brokerId, long version, Optional<MetadataImage> image, MetadataFeed feed, Runnable stop) {
        this.brokerId = brokerId;
        this.version = version;
        this.image = image;
        this.feed = feed;
        this.stop = stop;
    }

    @Override
    public void onNext(FollowMetadataResponse response) {
        if (ended) {
            return; // in flight when the stream was cancelled
        }
        feed.onQuorum(new Quorum(
                response.hasLeaderBrokerId() ? Optional.of(response.getLeaderBrokerId()) : Optional.empty(),
                response.getVoterBrokerIdsList()));
        if (response.getImage().isEmpty() && response.getDelta().isEmpty()) {
            return;
        }
        MetadataImage next;
        try {
            next = next(response);
        } catch (IOException | IllegalArgumentException misfit) {
            feed.onDivergence(brokerId, String.valueOf(misfit.getMessage()));
            end("its delta does not apply to version " + version);
            stop.run();
            return;
        }
        if (next.version() < version) {
            feed.onRollback(brokerId, next.version());
            end("it has an older version than " + version);
            stop.run();
            return;
        }
        version = next.version();
        image = Optional.of(next);
        feed.onImage(next);
    }

    private MetadataImage next(FollowMetadataResponse response) throws IOException {
        if (response.getImage().isEmpty()) {
            MetadataImage before = image.orElseThrow(
                    () -> new IllegalArgumentException("received a delta instead of the requested full image"));
            return DeltaFormat.decode(response.getDelta().toByteArray()).applyTo(before);
        }
        return ImageFormat.decode(response.getImage().toByteArray());
    }

    @Override
    public void onError(Throwable failure) {
        end(String.valueOf(RemoteErrors.of(failure, "broker " + brokerId).getMessage()));
    }

    @Override
    public void onCompleted() {
        end("it ended the stream");
    }

    private void end(String reason) {
        if (!ended) {
            ended = true;
            feed.onEnd(brokerId, reason);
        }
    }
}

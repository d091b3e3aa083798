package io.flotilla.broker.peer.metadata;

import com.google.protobuf.UnsafeByteOperations;
import io.flotilla.broker.internal.v1.FollowMetadataRequest;
import io.flotilla.broker.internal.v1.FollowMetadataResponse;
import io.flotilla.broker.metadata.Quorum;
import io.flotilla.metadata.ImageDelta;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.store.DeltaFormat;
import io.flotilla.metadata.store.ImageFormat;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Computes the next update for one metadata follower: a delta from the image that it has, or a full image if that one is unknown
 * here. Only that image is kept for the follower, however slow it is.
 *
 * <p>Threading: confined to its stream.
 */
final class MetadataUpdates {
    private final FollowMetadataRequest request;
    private final LongFunction<Optional<MetadataImage>> recent;
    private boolean current;
    private boolean begun;
    private @Nullable MetadataImage imageThere;
    private @Nullable Quorum quorumThere;

    /**
     * @param recent this voter's image of a version, if it still has that
     */
    MetadataUpdates(FollowMetadataRequest request, LongFunction<Optional<MetadataImage>> recent) {
        this.request = request;
        this.recent = recent;
    }

    /** Returns whether the follower is ahead of this voter, which then has nothing to send yet. */
    boolean isBehind(MetadataImage newest) {
        return !current && newest.version() < request.getKnownVersion();
    }

    /**
     * Records that this voter has everything that was committed before the stream began. A follower that is still ahead
     * has another history, and learns that from a full image.
     */
    void confirmCurrent() {
        current = true;
    }

    /** Returns the next update and marks it as sent; empty if nothing has changed. */
    Optional<FollowMetadataResponse> next(MetadataImage newest, Quorum quorum) {
        FollowMetadataResponse.Builder response = FollowMetadataResponse.newBuilder();
        boolean changed = !isBehind(newest) && addChange(newest, response);
        if (!changed && quorum.equals(quorumThere)) {
            return Optional.empty();
        }
        quorumThere = quorum;
        response.addAllVoterBrokerIds(quorum.voters());
        quorum.leader().ifPresent(response::setLeaderBrokerId);
        return Optional.of(response.build());
    }

    private boolean addChange(MetadataImage newest, FollowMetadataResponse.Builder response) {
        if (!begun) {
            begun = true;
            imageThere = known();
        }
        MetadataImage before = imageThere;
        if (before != null && before.version() == newest.version()) {
            return false;
        }
        imageThere = newest;
        if (before == null) {
            response.setImage(UnsafeByteOperations.unsafeWrap(ImageFormat.encode(newest)));
        } else {
            response.setDelta(UnsafeByteOperations.unsafeWrap(DeltaFormat.encode(ImageDelta.between(before, newest))));
        }
        return true;
    }

    private @Nullable MetadataImage known() {
        if (!request.hasKnownFingerprint()) {
            return null;
        }
        return recent.apply(request.getKnownVersion())
                .filter(image -> ImageFormat.fingerprint(image) == request.getKnownFingerprint())
                .orElse(null);
    }
}

package io.flotilla.broker.peer.metadata;

import io.flotilla.broker.metadata.Quorum;
import io.flotilla.metadata.MetadataImage;

/** Receives a metadata stream. Called on the client's executor, serially for each stream. */
public interface MetadataFeed {
    /** Reports the metadata quorum as the other broker sees it. */
    void onQuorum(Quorum quorum);

    /** @param image no older than the one with which the stream started */
    void onImage(MetadataImage image);

    /** Reports an update that does not apply to the local image. The next stream must start with a full image. */
    void onDivergence(int brokerId, String reason);

    /** Reports that the leader has confirmed an older version than the local one, so the voters have lost changes. */
    void onRollback(int brokerId, long version);

    /** Reports that the stream has ended. Called once for each stream. */
    void onEnd(int brokerId, String reason);
}

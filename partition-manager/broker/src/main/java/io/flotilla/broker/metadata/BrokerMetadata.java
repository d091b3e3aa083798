package io.flotilla.broker.metadata;

import io.flotilla.manager.ClusterMetadata;

/** The cluster metadata, together with the quorum that stores it. */
public interface BrokerMetadata extends ClusterMetadata, AutoCloseable {
    /** Returns the last known quorum, without waiting. */
    Quorum quorum();

    @Override
    void close();
}

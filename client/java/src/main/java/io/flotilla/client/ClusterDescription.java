package io.flotilla.client;

import java.util.List;
import java.util.OptionalInt;

/**
 * The cluster, as far as the responding broker knows.
 *
 * @param metadataLeaderBrokerId empty while the metadata group has no leader
 * @param metadataVersion increases with every change of the cluster's metadata
 * @param featureLevel the level that determines which metadata and inter-broker formats are in use; 1 or more
 * @param brokers sorted by id
 */
public record ClusterDescription(
        String clusterId,
        OptionalInt metadataLeaderBrokerId,
        List<Integer> metadataVoterBrokerIds,
        long metadataVersion,
        int featureLevel,
        List<BrokerDescription> brokers) {
    public ClusterDescription {
        metadataVoterBrokerIds = List.copyOf(metadataVoterBrokerIds);
        brokers = List.copyOf(brokers);
    }
}

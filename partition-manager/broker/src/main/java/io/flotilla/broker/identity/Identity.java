package io.flotilla.broker.identity;

import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * The contents of a data directory's {@code meta.properties}.
 *
 * @param formatVersion the highest feature level whose formats the directory may hold; 1 at first
 * @param directoryId random; a wiped directory gets a new one
 * @param membership empty until a cluster was formed or joined
 * @param metadataStarted whether this directory has ever held a metadata voter
 * @param metadataRetired whether that voter has since left the group, so that the directory holds none
 * @param contacts the last known metadata voters, sorted by id
 */
public record Identity(
        int formatVersion,
        int nodeId,
        String directoryId,
        Optional<Membership> membership,
        boolean metadataStarted,
        boolean metadataRetired,
        List<VoterContact> contacts) {
    public Identity {
        contacts = List.copyOf(contacts);
    }

    static Identity fresh(int nodeId, String directoryId) {
        return new Identity(1, nodeId, directoryId, Optional.empty(), false, false, List.of());
    }

    public PeerId peerId() {
        return PeerId.of(nodeId, directoryId);
    }

    Identity with(Membership joined) {
        return new Identity(
                formatVersion, nodeId, directoryId, Optional.of(joined), metadataStarted, metadataRetired, contacts);
    }

    Identity with(List<VoterContact> known) {
        return new Identity(formatVersion, nodeId, directoryId, membership, metadataStarted, metadataRetired, known);
    }

    Identity withMetadata(boolean retired) {
        return new Identity(formatVersion, nodeId, directoryId, membership, true, retired, contacts);
    }

    /** The recovery has created the files of the first voter, which must never bootstrap an empty group in their place. */
    Identity afterRecovery(Membership recovered) {
        return new Identity(
                Math.max(formatVersion, Feature.CLUSTER_RECOVERY.level()),
                nodeId,
                directoryId,
                Optional.of(recovered),
                recovered.isVoter(peerId()),
                false,
                contacts);
    }

    Identity withFormat(int version) {
        return new Identity(version, nodeId, directoryId, membership, metadataStarted, metadataRetired, contacts);
    }
}

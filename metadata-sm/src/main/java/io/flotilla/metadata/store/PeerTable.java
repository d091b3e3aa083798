package io.flotilla.metadata.store;

import io.flotilla.raftlog.raft.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The distinct peer ids of a message, so that a partition can refer to its replicas by small indexes. */
record PeerTable(List<PeerId> peers) {
    static PeerTable of(List<String> values) {
        return new PeerTable(values.stream().map(PeerId::new).toList());
    }

    PeerId at(int index) {
        if (index < 0 || index >= peers.size()) {
            throw new IllegalArgumentException(
                    "replica " + index + " is not in the table of " + peers.size() + " peers");
        }
        return peers.get(index);
    }

    List<PeerId> allAt(List<Integer> indexes) {
        return indexes.stream().map(this::at).toList();
    }

    /** Builds the table while a message is encoded; peers are numbered in order of appearance. */
    static final class Builder {
        private final Map<PeerId, Integer> indexes = new LinkedHashMap<>();

        int indexOf(PeerId peer) {
            return indexes.computeIfAbsent(peer, added -> indexes.size());
        }

        List<Integer> indexesOf(List<PeerId> all) {
            return all.stream().map(this::indexOf).toList();
        }

        List<String> table() {
            return indexes.keySet().stream().map(PeerId::value).toList();
        }
    }
}

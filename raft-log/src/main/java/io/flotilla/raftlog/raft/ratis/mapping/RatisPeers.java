package io.flotilla.raftlog.raft.ratis.mapping;

import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/** Converts group ids and peers between Flotilla's types and Ratis's. */
public final class RatisPeers {
    private RatisPeers() {}

    public static RaftGroupId group(GroupId id) {
        return RaftGroupId.valueOf(id.value());
    }

    public static RaftGroup group(GroupId id, List<Peer> peers) {
        return RaftGroup.valueOf(
                group(id), peers.stream().map(RatisPeers::toRatis).toList());
    }

    /**
     * Keeps all priorities equal. Otherwise leaders would step down on their own, and some transfers would be rejected.
     */
    public static RaftPeer toRatis(Peer peer) {
        return RaftPeer.newBuilder()
                .setId(RaftPeerId.valueOf(peer.id().value()))
                .setAddress(peer.host() + ":" + peer.port())
                .build();
    }

    public static Peer fromRatis(RaftPeer peer) {
        String address = peer.getAddress();
        int colon = address.lastIndexOf(':');
        return new Peer(
                new PeerId(peer.getId().toString()),
                address.substring(0, colon),
                Integer.parseInt(address.substring(colon + 1)));
    }
}

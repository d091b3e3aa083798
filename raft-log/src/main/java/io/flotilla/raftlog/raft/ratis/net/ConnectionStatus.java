package io.flotilla.raftlog.raft.ratis.net;

import org.apache.ratis.protocol.RaftPeerId;

/** The state of a transport's connections to its peers. */
public interface ConnectionStatus {
    /** Returns whether a connection to the peer is open. This detects a dead process long before a timeout does. */
    boolean isConnected(RaftPeerId peer);
}

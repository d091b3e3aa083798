package io.flotilla.raftlog.raft.ratis.net;

import org.apache.ratis.protocol.RaftPeerId;

/**
 * Receives the messages and connection events of a {@link Wire}.
 *
 * <p>Threading: called from any thread; must not block.
 */
public interface Inbox {
    /** @param from the sender, as verified by the wire */
    void received(RaftPeerId from, Message message);

    /**
     * Returns whether to accept a message. Called with the envelope before memory is allocated for the content. If the
     * result is false, the content is skipped and a rejection is counted.
     */
    boolean admits(RaftPeerId from, Message.Envelope envelope);

    /** Reports that a lane to the peer is connected, so pending messages can be sent. */
    void connected(RaftPeerId peer, Lane lane);

    /** Reports that a lane to the peer is broken. Requests without a response may have been lost. */
    void lost(RaftPeerId peer, Lane lane);

    /** Returns how much longer than usual a connection to the peer may be silent before it is closed. */
    default long graceMillis(RaftPeerId peer) {
        return 0;
    }
}

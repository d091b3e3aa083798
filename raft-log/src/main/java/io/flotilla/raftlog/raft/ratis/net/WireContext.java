package io.flotilla.raftlog.raft.ratis.net;

import io.netty.channel.Channel;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/** The state and callbacks that all connections of one server share. */
interface WireContext {
    RaftPeerId self();

    String realm();

    Inbox inbox();

    RejectionCounter refusals();

    /**
     * Verifies the peer's claimed id against its certificate, if this server requires TLS on the channel.
     *
     * @throws BadFrameException if the certificate does not identify that peer
     */
    void authenticate(Channel channel, RaftPeerId claimed) throws BadFrameException;

    int contentBytesMax();

    long silenceMillisMax();

    /** Reports an open connection whose peer is not known yet. */
    void opened(Connection connection);

    /** Reports that both sides have exchanged their hellos. */
    void ready(Connection connection, RaftPeerId peer, Lane lane);

    /** @param peer null, like the lane, if the other side never sent its hello */
    void closed(Connection connection, @Nullable RaftPeerId peer, @Nullable Lane lane, boolean wasReady);
}

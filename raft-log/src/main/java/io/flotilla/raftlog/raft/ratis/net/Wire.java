package io.flotilla.raftlog.raft.ratis.net;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.OptionalLong;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Carries messages between the servers of one cluster without interpreting them.
 *
 * <p>Threading: thread-safe; {@link #send} never blocks.
 */
public interface Wire extends Closeable {
    /**
     * Starts to listen and to deliver messages. Called once, before any other method.
     *
     * @throws IOException if the address cannot be bound
     */
    void start(Inbox inbox) throws IOException;

    /** Returns the listening address. The port is the actual one after the start. */
    InetSocketAddress address();

    /**
     * Registers a peer or its new address, without connecting.
     *
     * @param address {@code host:port}, as Ratis formats it
     */
    void addPeer(RaftPeerId peer, String address);

    /** Returns whether the peer was registered with {@link #addPeer}. */
    boolean knows(RaftPeerId peer);

    /** Returns the time since anything was received from the peer in any lane; empty if no connection is open. */
    OptionalLong silentMillis(RaftPeerId peer);

    /**
     * Sends a message over the lane of its type, connecting first if necessary.
     *
     * @return false if the message was dropped because the peer is unknown, is unreachable or does not know its type, or its queue is full. True
     *     does not guarantee delivery
     */
    boolean send(RaftPeerId to, Message message);

    /** Closes all connections and drops queued messages. May be called twice. */
    @Override
    void close() throws IOException;

    /** Creates the wire of one server. */
    @FunctionalInterface
    interface Factory {
        /** @param self the local server */
        Wire create(RaftPeerId self);
    }
}

package io.flotilla.raftlog.raft.ratis.transport;

import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ratis.net.NettyWire;
import io.flotilla.raftlog.raft.ratis.net.RejectionCounter;
import io.flotilla.raftlog.raft.ratis.net.Wire;
import io.flotilla.raftlog.raft.ratis.net.WireTls;
import io.flotilla.raftlog.raft.ratis.read.ReadIndexTracker;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;

/** Registers Flotilla's transport with Ratis, which instantiates this class by reflection. */
public final class TransportType implements RpcType {
    private static final String OPTIONS = TransportType.class.getName() + ".options";

    @Override
    public String name() {
        return TransportType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new TransportFactory(
                parameters.getNonNull(OPTIONS, TransportFactory.Options.class), ReadIndexTracker.in(parameters));
    }

    /** Selects this transport in a server's properties. The server also needs {@link #parameters}. */
    public static void configure(RaftProperties properties) {
        RaftConfigKeys.Rpc.setType(properties, new TransportType());
    }

    /**
     * Returns the parameters of the transport over TCP.
     *
     * @param observer notified of rejected connections and messages
     * @throws IOException if the configured TLS files are unusable
     */
    public static Parameters parameters(RaftPeerId self, RaftSettings settings, RaftObserver observer)
            throws IOException {
        RejectionCounter rejectionCounter = new RejectionCounter(observer);
        RaftSettings.Transport transport = settings.transport();
        WireTls tls = transport.tls().isPresent() ? WireTls.open(transport.tls().get(), transport.realm(), self) : null;
        return parameters(new TransportFactory.Options(
                self, transport, id -> NettyWire.of(id, settings, rejectionCounter, tls), rejectionCounter));
    }

    /** Returns the reasons that {@link RaftObserver#refused} can receive. */
    public static List<String> refusalReasons() {
        return Stream.of(RejectionCounter.Reason.values())
                .map(RejectionCounter.Reason::label)
                .toList();
    }

    /** Returns the parameters of the transport over another wire. */
    public static Parameters parameters(RaftPeerId self, RaftSettings settings, Wire.Factory wires) {
        return parameters(new TransportFactory.Options(self, settings.transport(), wires, new RejectionCounter()));
    }

    private static Parameters parameters(TransportFactory.Options options) {
        Parameters parameters = new Parameters();
        parameters.put(OPTIONS, options, TransportFactory.Options.class);
        return parameters;
    }
}

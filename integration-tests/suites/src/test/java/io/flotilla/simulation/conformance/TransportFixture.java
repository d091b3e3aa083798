package io.flotilla.simulation.conformance;

import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.simulation.network.Router;
import io.flotilla.simulation.raft.GroupFixture;
import io.flotilla.simulation.raft.MemoryNetwork;
import io.flotilla.simulation.raft.Network;
import io.flotilla.simulation.raft.SimulatedCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.ratis.server.RaftServerConfigKeys;

/** The base of tests of one group over a given transport. The group has members with both kinds of log. */
abstract class TransportFixture extends GroupFixture {
    static final Duration ELECTION_MIN = Duration.ofMillis(200);
    static final Duration ELECTION_MAX = Duration.ofMillis(400);

    final void start(Transport transport) throws IOException {
        start(transport, UnaryOperator.identity());
    }

    final void start(Transport transport, UnaryOperator<RaftSettings> adjust) throws IOException {
        var elections = new RaftSettings.Elections(ELECTION_MIN, ELECTION_MAX, ELECTION_MIN, ELECTION_MAX);
        UnaryOperator<RaftSettings> adjusted = settings -> adjust.apply(settings.withElections(elections));
        start(new SimulatedCluster(directory, networkOf(transport), node -> node % 2 == 1, adjusted));
    }

    private static Network networkOf(Transport transport) {
        return switch (transport) {
            case GRPC -> new ProxiedNetwork(RaftSettings.Transport.Kind.GRPC);
            case NETTY -> new ProxiedNetwork(RaftSettings.Transport.Kind.NETTY);
            case IN_MEMORY ->
                new MemoryNetwork(
                        new Router(1),
                        Map.of(RaftServerConfigKeys.Rpc.REQUEST_TIMEOUT_KEY, ELECTION_MAX.toMillis() + "ms"));
        };
    }
}

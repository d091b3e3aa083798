package io.flotilla.simulation.raft;

import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedStateFactory;
import io.flotilla.raftlog.raft.ratis.RatisHost;
import io.flotilla.simulation.network.Faults;
import io.flotilla.simulation.network.Router;
import java.io.IOException;
import java.util.Map;

/**
 * Flotilla's transport over a {@link Router}.
 *
 * @param ratisProperties must shorten the request timeout, since no broken connection follows a lost request as it does on TCP
 */
public record MemoryNetwork(Router router, Map<String, String> ratisProperties) implements Network {
    @Override
    public RatisHost start(int node, RaftSettings settings, ReplicatedStateFactory states) throws IOException {
        RatisHost host = router.open(settings.withLibraryProperties(ratisProperties), Network.peerId(node), states);
        host.start();
        return host;
    }

    /** Nobody listens at the address, but Ratis wants one. */
    @Override
    public Peer peer(int node) {
        return new Peer(Network.peerId(node), "127.0.0.1", node);
    }

    @Override
    public void cut(int from, int to) {
        router.set(Network.peerId(from), Network.peerId(to), Faults.CUT);
    }

    @Override
    public void heal(int from, int to) {
        router.set(Network.peerId(from), Network.peerId(to), Faults.NONE);
    }

    @Override
    public void reset(int one, int other) {
        router.reset(Network.peerId(one), Network.peerId(other));
    }

    @Override
    public void close() {
        router.close();
    }
}

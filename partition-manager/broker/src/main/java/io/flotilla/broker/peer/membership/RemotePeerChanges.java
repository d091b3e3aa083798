package io.flotilla.broker.peer.membership;

import io.flotilla.broker.internal.v1.ChangePeerRequest;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.internal.v1.Voter;
import io.flotilla.broker.peer.BlockingCalls;
import io.flotilla.broker.peer.GroupBrokers;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerChanges;
import io.flotilla.raftlog.raft.PeerId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * Asks the other brokers of a Raft group to add or remove this broker's peer, in the order of {@link LeaderSearch}.
 *
 * <p>Threading: safe for all threads.
 */
public final class RemotePeerChanges implements PeerChanges {
    private static final Duration REMOVE_DEADLINE = Duration.ofSeconds(15);

    /** A member that catches up from files may need longer. The leader then continues, and is asked again. */
    private static final Duration ADD_DEADLINE = Duration.ofMinutes(1);

    private final Peer self;
    private final int seeds;
    private final GroupBrokers brokers;
    private final PeerClient peerClient;

    /**
     * @param address of this broker's Raft port
     * @param seeds the number of configured seeds if this broker is one of them, else 0
     */
    public RemotePeerChanges(PeerId self, HostPort address, int seeds, GroupBrokers brokers, PeerClient peerClient) {
        this.self = new Peer(self, address.host(), address.port());
        this.seeds = seeds;
        this.brokers = brokers;
        this.peerClient = peerClient;
    }

    @Override
    public void remove(GroupId group) throws IOException {
        change(group, false, REMOVE_DEADLINE);
    }

    @Override
    public void add(GroupId group) throws IOException {
        change(group, true, ADD_DEADLINE);
    }

    private void change(GroupId group, boolean voter, Duration deadline) throws IOException {
        ChangePeerRequest request = ChangePeerRequest.newBuilder()
                .setClusterId(brokers.image().clusterId())
                .setGroupId(group.toString())
                .setPeer(Voter.newBuilder()
                        .setPeerId(self.id().value())
                        .setRaftHost(self.host())
                        .setRaftPort(self.port()))
                .setVoter(voter)
                .setSeeds(seeds)
                .build();
        LeaderSearch order = new LeaderSearch(self.id().nodeId(), brokers.of(group));
        IOException refusal = new IOException("no other broker is known to have group " + group
                + (voter ? ", so this one cannot become a voter again" : ", so this one cannot be removed from it"));
        for (OptionalInt next = order.next(); next.isPresent(); next = order.next()) {
            int broker = next.getAsInt();
            try {
                BlockingCalls.await(peerClient.call(
                        broker, brokers.image(), deadline, InternalServiceGrpc.getChangePeerMethod(), request));
                return;
            } catch (InterruptedIOException stopped) {
                throw stopped;
            } catch (IOException unavailable) {
                if (unavailable.getCause() instanceof Refused refused && refused.code() == ErrorCode.CONFLICT) {
                    throw unavailable; // the leader has decided
                }
                order.refused(broker, unavailable);
                refusal = moreInformative(refusal, unavailable);
            }
        }
        throw refusal;
    }

    /** Prefers the leader's error to a NOT_LEADER from another broker. */
    private static IOException moreInformative(IOException before, IOException latest) {
        boolean keep = latest.getCause() instanceof NotLeader && before.getCause() != null;
        IOException kept = keep ? before : latest;
        kept.addSuppressed(keep ? latest : before);
        return kept;
    }
}

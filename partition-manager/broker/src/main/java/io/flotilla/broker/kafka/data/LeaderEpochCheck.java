package io.flotilla.broker.kafka.data;

import io.flotilla.raftlog.partition.Partition;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.Optional;

/** Compares the leader epoch in a request with the current one of a replica. */
final class LeaderEpochCheck {
    /**
     * The epoch of a Kafka partition's first leader. Clients that track no epochs send it by leaving the field unset, which
     * works on Kafka until the leader changes. Raft's terms start at 1, so here it only ever means that the epoch is unknown.
     */
    static final int UNSET = 0;

    private LeaderEpochCheck() {}

    /** Returns empty if they are equal or the request has none. */
    static Optional<Errors> mismatch(Partition replica, int requested) {
        long epoch = replica.leadership().term();
        if (requested <= UNSET || requested == epoch) {
            return Optional.empty();
        }
        return Optional.of(requested < epoch ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH);
    }
}

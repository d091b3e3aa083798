package io.flotilla.broker.kafka.data;

import io.flotilla.raftlog.partition.Partition;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import java.util.Optional;

/** Compares the leader epoch in a request with the leader's current one. */
final class LeaderEpochCheck {
    private static final int UNKNOWN = -1;

    private LeaderEpochCheck() {}

    /** Returns empty if they are equal or the request has none. */
    static Optional<Errors> mismatch(Partition leading, int requested) {
        long epoch = leading.leadership().term();
        if (requested == UNKNOWN || requested == epoch) {
            return Optional.empty();
        }
        return Optional.of(requested < epoch ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH);
    }
}

package io.flotilla.manager;

import com.google.errorprone.annotations.CheckReturnValue;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses the replica that should take over a partition's leadership. Normally that is the preferred leader, which
 * placement has spread evenly, as soon as it has caught up. If the current leader's broker is out of service or not eligible, it is any
 * caught-up replica.
 */
@CheckReturnValue
final class PreferredLeaderElection {
    private PreferredLeaderElection() {}

    /**
     * The replica that should lead.
     *
     * @param urgent whether to transfer without the return delay
     */
    record Successor(PeerId peer, boolean urgent) {}

    /**
     * @param self the leader
     * @param caughtUp the caught-up followers
     * @param eligible whether a broker that is in service may lead
     */
    static Optional<Successor> successor(
            MetadataImage image,
            PartitionAssignment assignment,
            PeerId self,
            Set<PeerId> caughtUp,
            Predicate<PeerId> eligible) {
        List<PeerId> able = assignment.wanted().stream()
                .filter(peer -> caughtUp.contains(peer) && isInService(image, peer) && eligible.test(peer))
                .toList();
        if (!isInService(image, self) || !eligible.test(self)) {
            // Chosen by partition number, so that a broker's leaderships do not all go to the same one.
            return able.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Successor(able.get(assignment.partition() % able.size()), true));
        }
        PeerId preferred = assignment.wanted().get(0);
        return !preferred.equals(self) && able.contains(preferred)
                ? Optional.of(new Successor(preferred, false))
                : Optional.empty();
    }

    private static boolean isInService(MetadataImage image, PeerId peer) {
        return image.brokerOf(peer)
                .map(BrokerRegistration::status)
                .filter(status -> status.isInService())
                .isPresent();
    }
}

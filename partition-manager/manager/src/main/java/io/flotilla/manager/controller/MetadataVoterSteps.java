package io.flotilla.manager.controller;

import io.flotilla.manager.MembershipChange;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the metadata group's own voters with their target, on the metadata leader. A leader that is to leave, or
 * whose broker is draining, has a full disk or is not eligible, transfers its leadership to a voter that stays. New voters ask for
 * admission themselves and replace those that leave, and the remaining surplus voters are removed. One change is in
 * flight at a time; after a failure and a backoff, it is decided again.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time.
 */
final class MetadataVoterSteps {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataVoterSteps.class);

    private final MetadataGroup group;
    private final PeerId self;
    private final Predicate<PeerId> eligible;
    private final ControllerSettings settings;
    private @Nullable CompletableFuture<?> inFlight;
    private long backoffUntilMillis = Long.MIN_VALUE;

    MetadataVoterSteps(MetadataGroup group, PeerId self, Predicate<PeerId> eligible, ControllerSettings settings) {
        this.group = group;
        this.self = self;
        this.eligible = eligible;
        this.settings = settings;
    }

    /**
     * @param nowMillis from a monotonic clock
     * @param done called on any thread when a change has ended
     * @return milliseconds until the next step
     */
    long step(MetadataImage image, long nowMillis, Runnable done) {
        long interval = settings.interval().toMillis();
        CompletableFuture<?> started = inFlight;
        if (started != null && !started.isDone()) {
            return interval;
        }
        inFlight = null;
        Optional<List<Peer>> voters = group.isReadyLeader() ? group.committedVoters() : Optional.empty();
        if (voters.isPresent() && nowMillis >= backoffUntilMillis) {
            reconcile(image, voters.get(), nowMillis, done);
        }
        return interval;
    }

    private void reconcile(MetadataImage image, List<Peer> voters, long nowMillis, Runnable done) {
        List<PeerId> ids = voters.stream().map(Peer::id).toList();
        MembershipChange.Step step = staleVoter(ids, group.caughtUpVoters(), self)
                .map(former -> MembershipChange.remove(former, ids))
                .orElseGet(() -> next(ids, image.metadataVoters().target(), self));
        if (step instanceof MembershipChange.Step.Wait) {
            step = transferIfUnfit(image, ids, self, eligible);
        }
        if (step instanceof MembershipChange.Step.Change change) {
            List<Peer> wanted = voters.stream()
                    .filter(voter -> change.voters().contains(voter.id()))
                    .toList();
            begin("voters", change.voters(), nowMillis, done, () -> group.changeVoters(voters, wanted));
        } else if (step instanceof MembershipChange.Step.TransferLeadership transfer) {
            Set<PeerId> caughtUp = group.caughtUpVoters();
            transfer.candidates().stream()
                    .filter(caughtUp::contains)
                    .findFirst()
                    .ifPresent(successor ->
                            begin("leader", successor, nowMillis, done, () -> group.transferLeadership(successor)));
        }
    }

    /**
     * Transfers the leadership to a voter in service if the leader's broker is draining, has a full disk or is not eligible. A fence is
     * no reason: a new leader may still be fenced because its predecessor missed its heartbeats.
     */
    static MembershipChange.Step transferIfUnfit(
            MetadataImage image, List<PeerId> voters, PeerId leader, Predicate<PeerId> eligible) {
        boolean leadsOn = eligible.test(leader)
                && image.brokerOf(leader)
                        .map(BrokerRegistration::status)
                        .filter(status -> status.draining() || status.diskFull())
                        .isEmpty();
        return leadsOn
                ? new MembershipChange.Step.Wait()
                : new MembershipChange.Step.TransferLeadership(voters.stream()
                        .filter(voter -> image.brokerOf(voter)
                                .filter(broker -> broker.status().isInService())
                                .isPresent())
                        .filter(eligible)
                        .toList());
    }

    /** Finds a broker's peer from before its disk was wiped, if the broker already votes under its new peer id. */
    static Optional<PeerId> staleVoter(List<PeerId> voters, Set<PeerId> caughtUp, PeerId leader) {
        return voters.stream()
                .filter(voter -> !caughtUp.contains(voter) && !voter.equals(leader))
                .filter(voter -> voters.stream()
                        .anyMatch(now ->
                                now.nodeId() == voter.nodeId() && (caughtUp.contains(now) || now.equals(leader))))
                .findFirst();
    }

    /**
     * As for a partition, except that a leader that is to leave first transfers its leadership to a voter that stays,
     * if there is one, which then performs the remaining changes.
     */
    static MembershipChange.Step next(List<PeerId> voters, List<PeerId> target, PeerId leader) {
        if (target.isEmpty()) {
            return new MembershipChange.Step.Wait();
        }
        List<PeerId> staying = voters.stream().filter(target::contains).toList();
        return target.contains(leader) || staying.isEmpty()
                ? MembershipChange.next(voters, target, leader)
                : new MembershipChange.Step.TransferLeadership(staying);
    }

    private void begin(
            String what, Object wanted, long nowMillis, Runnable done, Supplier<CompletableFuture<Void>> change) {
        LOG.info("changing the {} of the metadata to={}", what, wanted);
        backoffUntilMillis = nowMillis + settings.retryDelay().toMillis();
        inFlight = change.get().handle((nothing, failure) -> {
            if (failure == null) {
                LOG.info("changed the {} of the metadata to={}", what, wanted);
            } else {
                LOG.info("could not change the {} of the metadata to={} reason={}", what, wanted, failure.toString());
            }
            done.run();
            return null;
        });
    }
}

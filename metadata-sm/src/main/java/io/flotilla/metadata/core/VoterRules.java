package io.flotilla.metadata.core;

import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataCommand.ChangeMetadataVoters;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.MetadataVoters;
import io.flotilla.metadata.Outcome.Rejected;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.raftlog.raft.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Chooses the voters of the metadata quorum.
 *
 * <ul>
 *   <li>A voter leaves if its broker is being decommissioned, or now has another directory so that the voter no longer
 *       exists.
 *   <li>A non-voting broker in service replaces it. The order of preference is: the broker that voted or was nominated
 *       earlier, so that a change in progress continues; the same broker with its new directory; a broker in a rack without another voter;
 *       the broker with the fewest replicas; the lowest id.
 *   <li>From an even number of four or more, one voter leaves without a replacement: three tolerate as many failures as
 *       four, with a smaller quorum. If there are too few replacements the set shrinks, but never below
 *       {@value #VOTERS_MIN}, or below its previous size if that was smaller: a voter that should leave stays until
 *       another broker is added.
 *   <li>Voters change one at a time, so the configuration can have one more or one fewer than the quorum's size. That
 *       size is taken from the last report, and a missing voter is replaced like one that leaves.
 * </ul>
 */
public final class VoterRules {
    /** A smaller quorum cannot tolerate a failure. */
    public static final int VOTERS_MIN = 3;

    private final MetadataImage image;
    private final List<PeerId> voters;
    private final Set<PeerId> responsive;
    private final IntPredicate leaves;
    private final Map<Integer, Integer> replicas = new HashMap<>();

    private VoterRules(MetadataImage image, List<PeerId> voters, Set<PeerId> responsive, IntPredicate leaves) {
        this.image = image;
        this.voters = voters;
        this.responsive = responsive;
        this.leaves = leaves;
    }

    /** Counts the replicas on first use, which is rare: the controller asks for the target in each step. */
    private int replicasOn(int broker) {
        if (replicas.isEmpty()) {
            for (Topic topic : image.topics().values()) {
                for (PartitionAssignment partition : topic.partitions()) {
                    partition.replicas().forEach(peer -> replicas.merge(peer.nodeId(), 1, Integer::sum));
                }
            }
        }
        return replicas.getOrDefault(broker, 0);
    }

    /**
     * Returns the target voters, or empty if they equal the current ones.
     *
     * @param voters the committed configuration
     * @param responsive voters that are known to run. A seed with a new disk becomes a voter before it registers, so its
     *     broker still has the former directory.
     */
    public static List<PeerId> target(MetadataImage image, List<PeerId> voters, Set<PeerId> responsive) {
        MetadataVoters reported = image.metadataVoters();
        List<PeerId> intended = reported.target().isEmpty() ? reported.voters() : reported.target();
        int size = reported.target().isEmpty() ? Math.max(voters.size(), brokerCount(intended)) : intended.size();
        List<PeerId> wanted = new VoterRules(image, voters, responsive, id -> isLeaving(image, id)).wanted(size);
        // Several voters are missing after a cluster recovery, which is no reason for a smaller quorum.
        int sizeMin = voters.size() + 1 < size ? size : Math.min(VOTERS_MIN, size);
        // An unavailable peer that nobody can replace stays in the target, which is the only record of the size.
        intended.stream()
                .filter(peer -> !isLeaving(image, peer.nodeId()))
                .filter(peer -> wanted.stream().noneMatch(chosen -> chosen.nodeId() == peer.nodeId()))
                .limit(Math.max(0, sizeMin - wanted.size()))
                .toList()
                .forEach(wanted::add);
        return PartitionAssignment.sameMembers(wanted, voters) ? List.of() : List.copyOf(wanted);
    }

    private static int brokerCount(List<PeerId> peers) {
        return (int) peers.stream().map(PeerId::nodeId).distinct().count();
    }

    /** Rejects the decommission of a voter that no broker can replace. */
    static Optional<Rejected> validateDecommission(MetadataImage image, int leaving) {
        List<PeerId> voters = image.metadataVoters().voters();
        if (!image.metadataVoters().isOn(leaving)) {
            return Optional.empty();
        }
        VoterRules rules = new VoterRules(image, voters, Set.of(), id -> id == leaving || isLeaving(image, id));
        if (rules.wanted(voters.size()).stream().noneMatch(rules::mustLeave)) {
            return Optional.empty();
        }
        List<Integer> ids = voters.stream().map(PeerId::nodeId).sorted().toList();
        return Rejections.conflict(
                "broker " + leaving + " votes on the cluster's metadata together with " + ids
                        + ", and no other broker is in service that could replace it; add a broker first",
                Map.of("broker_id", Integer.toString(leaving), "metadata_voters", ids.toString()));
    }

    static Applied change(MetadataImage before, ChangeMetadataVoters command) {
        MetadataVoters voters = command.voters();
        Set<PeerId> distinct = new HashSet<>(voters.target());
        if (voters.voters().isEmpty() || distinct.size() != voters.target().size()) {
            return Applied.rejected(
                    before,
                    Rejections.invalid(
                            "the metadata voters " + voters.voters() + " or the target voters " + voters.target()
                                    + " are invalid; name each once, and at least one voter",
                            Map.of()));
        }
        boolean changed = !voters.sameAs(before.metadataVoters());
        return Applied.accepted(changed ? before.with(voters) : before, new Result.MetadataVotersChanged(changed));
    }

    private static boolean isLeaving(MetadataImage image, int id) {
        return image.broker(id).filter(broker -> broker.status().leaving()).isPresent();
    }

    private List<PeerId> wanted(int size) {
        List<PeerId> wanted = new ArrayList<>(voters);
        wanted.removeIf(this::mustLeave);
        int staying = wanted.size();
        int count = size % 2 == 0 && size > VOTERS_MIN ? size - 1 : size;
        for (Optional<PeerId> next = successor(wanted);
                next.isPresent() && wanted.size() < count;
                next = successor(wanted)) {
            wanted.add(next.get());
        }
        if (wanted.size() % 2 == 0 && wanted.size() > staying && wanted.size() > VOTERS_MIN) {
            wanted.removeLast();
        }
        voters.stream()
                .filter(this::mustLeave)
                .limit(Math.max(0, Math.min(VOTERS_MIN, size) - wanted.size()))
                .forEach(wanted::add);
        return wanted;
    }

    private boolean mustLeave(PeerId voter) {
        return leaves.test(voter.nodeId())
                || image.broker(voter.nodeId())
                        .filter(broker -> !broker.peerId().equals(voter) && !responsive.contains(voter))
                        .isPresent();
    }

    private Optional<PeerId> successor(List<PeerId> chosen) {
        Set<Integer> taken = new HashSet<>();
        Set<String> racks = new HashSet<>();
        for (PeerId peer : chosen) {
            taken.add(peer.nodeId());
            image.broker(peer.nodeId()).map(BrokerRegistration::rack).ifPresent(racks::add);
        }
        racks.remove(""); // a broker without a rack counts as its own rack
        return image.brokers().values().stream()
                .filter(broker -> broker.status().isInService() && !leaves.test(broker.id()))
                .filter(broker -> !taken.contains(broker.id()) && !voters.contains(broker.peerId()))
                .min(Comparator.comparing((BrokerRegistration broker) ->
                                !image.metadataVoters().wants(broker.peerId()))
                        .thenComparing(broker -> voters.stream().noneMatch(voter -> voter.nodeId() == broker.id()))
                        .thenComparing(broker -> racks.contains(broker.rack()))
                        .thenComparingInt(broker -> replicasOn(broker.id()))
                        .thenComparingInt(BrokerRegistration::id))
                .map(BrokerRegistration::peerId);
    }
}

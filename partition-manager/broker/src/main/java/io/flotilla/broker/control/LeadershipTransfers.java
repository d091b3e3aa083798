package io.flotilla.broker.control;

import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leaderships of a stopping broker to other brokers, so that clients need not wait for elections.
 *
 * <p>A bounded number of transfers run concurrently, in the order in which they were added. Each tries the caught-up followers
 * one after the other. If there is none, the leadership stays without a wait, because a follower that is down or far behind would
 * not take it in time.
 */
final class LeadershipTransfers {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfers.class);

    private final int concurrentMax;
    private final Queue<Supplier<CompletableFuture<Void>>> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger done = new AtomicInteger();

    /** @param concurrentMax number of concurrent transfers, 1 or more */
    LeadershipTransfers(int concurrentMax) {
        this.concurrentMax = concurrentMax;
    }

    void addPartitions(Collection<Partition> replicas, MetadataImage image, Predicate<PeerId> inService) {
        for (Partition replica : replicas) {
            List<PeerId> peers = image.partition(replica.id())
                    .map(PartitionAssignment::replicas)
                    .orElse(List.of());
            add(
                    replica.id().toString(),
                    replica.leadership(),
                    () -> successors(peers, replica.caughtUpFollowers(), inService),
                    replica::transferLeadership);
        }
    }

    /** Returns the followers that can take over, in member order, with those that are in service first. */
    static List<PeerId> successors(List<PeerId> members, Set<PeerId> inStep, Predicate<PeerId> inService) {
        List<PeerId> able = members.stream().filter(inStep::contains).toList();
        return Stream.concat(able.stream().filter(inService), able.stream().filter(inService.negate()))
                .toList();
    }

    /**
     * Queues a transfer for {@link #run}, if this broker is the leader.
     *
     * @param successors returns the followers that can take over, best first; called again after each failure
     */
    void add(
            String group,
            Leadership leadership,
            Supplier<List<PeerId>> successors,
            Function<PeerId, CompletableFuture<Void>> transfer) {
        if (leadership.isLeader()) {
            waiting.add(() -> transferOne(group, successors, transfer, new HashSet<>()));
        }
    }

    private CompletableFuture<Void> transferOne(
            String group,
            Supplier<List<PeerId>> successors,
            Function<PeerId, CompletableFuture<Void>> transfer,
            Set<PeerId> tried) {
        Optional<PeerId> target =
                successors.get().stream().filter(peer -> !tried.contains(peer)).findFirst();
        if (target.isEmpty()) {
            LOG.info("leadership not transferred: no caught-up follower accepted it group={} tried={}", group, tried);
            return CompletableFuture.completedFuture(null);
        }
        tried.add(target.get());
        return transfer.apply(target.get()).thenRun(done::incrementAndGet).exceptionallyCompose(failure -> {
            LOG.info(
                    "leadership transfer failed group={} target={} reason={}", group, target.get(), failure.toString());
            return transferOne(group, successors, transfer, tried);
        });
    }

    /**
     * Runs the queued transfers.
     *
     * @param atMost after this time no transfer is started or awaited
     */
    void run(Duration atMost) {
        int all = waiting.size();
        if (all == 0) {
            return;
        }
        try {
            CompletableFuture.allOf(Stream.generate(this::next)
                            .limit(Math.min(concurrentMax, all))
                            .toArray(CompletableFuture[]::new))
                    .get(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            LOG.warn("not all leaderships were transferred in time limit={} notStarted={}", atMost, waiting.size());
        } catch (ExecutionException | RuntimeException bug) { // the broker must still close its replicas
            LOG.error("could not transfer all leaderships; the remaining groups will hold elections", bug);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        waiting.clear();
        LOG.info("transferred leaderships count={} of={}", done.get(), all);
    }

    /** Runs the queued transfers one after the other, oldest first, until the queue is empty. */
    private CompletableFuture<Void> next() {
        Supplier<CompletableFuture<Void>> longest = waiting.poll();
        // Asynchronous, because thousands that complete at once would overflow the stack.
        return longest == null
                ? CompletableFuture.completedFuture(null)
                : longest.get().thenComposeAsync(ended -> next());
    }

    /** Returns the number of successful transfers so far. */
    int transferredCount() {
        return done.get();
    }
}

package io.flotilla.broker.peer.heartbeat;

import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.raftlog.clock.ClusterClock;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the cluster time for a broker that starts. Until then its clock is behind by its downtime, and whatever it stamped
 * would expire that much too early.
 *
 * @param leader    the id of the metadata leader, if one is known
 * @param heartbeat sends a heartbeat to a broker; completes with the time in the response, or fails after a deadline
 */
public record InitialClusterTime(
        int nodeId,
        Supplier<Optional<Integer>> leader,
        IntSupplier featureLevel,
        IntFunction<CompletableFuture<OptionalLong>> heartbeat) {
    private static final Logger LOG = LoggerFactory.getLogger(InitialClusterTime.class);

    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);
    private static final int ATTEMPTS_PER_WARNING = 200;

    public static InitialClusterTime of(BrokerMetadata metadata, PeerId self, HeartbeatClient client) {
        return new InitialClusterTime(
                self.nodeId(),
                () -> metadata.quorum().leader(),
                () -> metadata.image().featureLevel(),
                broker -> client.heartbeat(broker, metadata.image(), self, DEADLINE));
    }

    /**
     * Sets the clock to the metadata leader's time, unless this broker is that leader. Like the registration before it, this
     * waits for as long as there is no leader.
     *
     * @throws InterruptedException if {@code stop} reaches zero first
     */
    public void await(ClusterClock clock, CountDownLatch stop) throws InterruptedException {
        for (long attempt = 1; !trySet(clock); attempt++) {
            if (attempt % ATTEMPTS_PER_WARNING == 0) {
                LOG.warn(
                        "waiting for the cluster time; check that the metadata leader is running and reachable leader={}",
                        leader.get().map(String::valueOf).orElse("none"));
            }
            if (stop.await(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new InterruptedException("the broker was stopped before it had the cluster time");
            }
        }
    }

    private boolean trySet(ClusterClock clock) throws InterruptedException {
        Optional<Integer> known = leader.get();
        if (known.isEmpty() || known.get() == nodeId) {
            return known.isPresent();
        }
        try {
            OptionalLong time = heartbeat.apply(known.get()).get();
            time.ifPresent(clock::follow);
            return time.isPresent() || !Feature.CLUSTER_TIME.isEnabledAt(featureLevel.getAsInt());
        } catch (ExecutionException failed) {
            LOG.debug("no cluster time from the metadata leader leader={}", known.get(), failed);
            return false;
        }
    }
}

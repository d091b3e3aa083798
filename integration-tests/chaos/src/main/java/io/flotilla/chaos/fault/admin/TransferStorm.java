package io.flotilla.chaos.fault.admin;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.RepeatingTask;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import io.flotilla.client.ReplicaDescription;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.LogException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * N23: transfers leaderships repeatedly. It drains one broker after the other for {@code every.ms}, 100 to 30,000 and
 * 1,000 by default, and the cluster chooses the new leaders. In between, none is drained for {@code pause.ms}, 1 to 20,000
 * and 1 by default. {@code changes} leader changes, 3 by default, verify the fault.
 * All brokers take part, whatever the target.
 */
public final class TransferStorm implements SlowRecoveryFault {
    private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration UNDRAIN_TIMEOUT = Duration.ofSeconds(60);

    private final FaultContext faultContext;
    private final long everyNanos;
    private final Duration pause;
    private final long changes;
    private final List<Integer> brokers;
    private final Map<TopicPartition, Integer> epochs = new HashMap<>();
    private int next;
    private @Nullable RepeatingTask storm;

    public TransferStorm(FaultContext faultContext, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        Parameters parameters = Parameters.of(spec);
        this.everyNanos = TimeUnit.MILLISECONDS.toNanos(parameters.number("every.ms", 1000, 100, 30_000));
        this.pause = Duration.ofMillis(parameters.number("pause.ms", 1, 1, 20_000));
        this.changes = parameters.number("changes", 3, 1, 10_000);
        parameters.requireAllKnown();
        this.brokers = faultContext.cluster().brokerIds();
        this.next = (int) Math.floorMod(seed, (long) brokers.size());
    }

    @Override
    public List<Integer> arm() {
        epochs.putAll(epochsNow());
        storm = RepeatingTask.start(this::drainNext, pause);
        return brokers;
    }

    private void drainNext() {
        int id = brokers.get(next);
        next = (next + 1) % brokers.size();
        try {
            faultContext.roles().client().admin().drainBroker(id);
            LockSupport.parkNanos(everyNanos);
        } finally {
            faultContext.roles().client().admin().undrainBroker(id);
        }
    }

    private Map<TopicPartition, Integer> epochsNow() {
        Map<TopicPartition, Integer> now = new HashMap<>();
        for (int id : faultContext.cluster().respondingIds()) {
            for (ReplicaDescription replica : faultContext.roles().replicas(id)) {
                now.merge(replica.partition(), replica.leaderEpoch(), Math::max);
            }
        }
        return now;
    }

    @Override
    public String verify() {
        FaultContext.await(
                PROOF_TIMEOUT,
                changes + " leader changes",
                () -> changesSoFar() >= changes,
                () -> changesSoFar() + " changes; last failure: "
                        + (storm == null ? "not armed" : storm.lastFailure()));
        return changesSoFar() + " terms began, over all partitions";
    }

    private long changesSoFar() {
        return epochsNow().entrySet().stream()
                .mapToLong(now -> now.getValue() - epochs.getOrDefault(now.getKey(), now.getValue()))
                .filter(more -> more > 0)
                .sum();
    }

    @Override
    public void disarm() {
        if (storm != null) {
            storm.close();
        }
    }

    /** Undrains all brokers, which another fault may have prevented until now. */
    @Override
    public void awaitRecovery() {
        if (storm == null) {
            return;
        }
        for (int id : brokers) {
            FaultContext.await(
                    UNDRAIN_TIMEOUT,
                    "broker " + id + " to be given leaderships again",
                    () -> isUndrained(id),
                    () -> "it is drained, or no broker responds");
        }
    }

    private boolean isUndrained(int id) {
        try {
            faultContext.roles().client().admin().undrainBroker(id);
            return true;
        } catch (LogException notServing) {
            return false;
        }
    }
}

package io.flotilla.launcher;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.console.api.BrokerFaults;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Injects the console's faults into the embedded cluster of {@code flotilla dev}.
 *
 * <p>Threading: safe for all threads.
 */
final class DevFaults implements BrokerFaults {
    private static final Logger LOG = LoggerFactory.getLogger(DevFaults.class);

    private final EmbeddedCluster cluster;
    private final Map<Integer, State> states = new ConcurrentHashMap<>();

    DevFaults(EmbeddedCluster cluster) {
        this.cluster = cluster;
        cluster.brokers().forEach(broker -> states.put(broker.nodeId(), State.RUNNING));
    }

    @Override
    public Map<Integer, State> states() {
        return Map.copyOf(states);
    }

    @Override
    public synchronized void apply(int brokerId, Action action) {
        State state = states.get(brokerId);
        if (action == Action.RESTORE && state == State.KILLED) {
            states.put(brokerId, State.STARTING);
            // On its own thread, because it waits for a majority, which may need another broker to start too.
            new Thread(() -> restart(brokerId), "broker-" + brokerId + "-restart").start();
        } else if (action == Action.RESTORE && (state == State.PAUSED || state == State.CUT_OFF)) {
            restoreNetwork(brokerId);
        } else if (state == State.RUNNING) {
            states.put(brokerId, inject(brokerId, action));
        }
    }

    private State inject(int brokerId, Action action) {
        return switch (action) {
            case KILL -> {
                cluster.kill(brokerId);
                yield State.KILLED;
            }
            case PAUSE -> {
                cluster.pause(brokerId);
                yield State.PAUSED;
            }
            case CUT_OFF -> {
                cluster.cut(brokerId);
                yield State.CUT_OFF;
            }
            case RESTORE -> State.RUNNING;
        };
    }

    private void restoreNetwork(int brokerId) {
        cluster.resume(brokerId);
        states.forEach((other, state) -> {
            if (other != brokerId && state != State.CUT_OFF) {
                cluster.heal(brokerId, other);
            }
        });
        states.put(brokerId, State.RUNNING);
    }

    private void restart(int brokerId) {
        try {
            cluster.restart(brokerId);
            states.put(brokerId, State.RUNNING);
        } catch (IOException | RuntimeException failure) {
            LOG.error("broker {} did not start; bring a majority of the brokers back together", brokerId, failure);
            states.put(brokerId, State.KILLED);
        }
    }
}

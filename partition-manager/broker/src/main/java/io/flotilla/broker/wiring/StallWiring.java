package io.flotilla.broker.wiring;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.disk.DiskHealth;
import io.flotilla.broker.disk.DiskTimes;
import io.flotilla.broker.disk.StallDetector;
import io.flotilla.broker.health.Alarm;
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.broker.network.ClientGate;
import io.flotilla.raftlog.link.LinkIsolation;
import io.flotilla.raftlog.link.LinkObserver;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Isolates the broker from its peers and clients when the {@link StallDetector} requires it. */
final class StallWiring implements AutoCloseable {
    /** The observer of the Raft connections. */
    final LinkObserver links;

    private final ClientGate gate;

    /** Empty if the detection is disabled. */
    private final Optional<StallDetector> detector;

    StallWiring(BrokerConfig config, Path directory, BrokerNetwork network, ClientGate gate, Supplier<Stage> stage) {
        this.gate = gate;
        detector = config.disk()
                .stallTimeout()
                .map(timeout -> new StallDetector(
                        directory, timeout, refresh -> stage.get().peerDiskTimes(refresh)));
        LinkIsolation isolation = new LinkIsolation(network.raft());
        links = detector.isPresent() ? isolation : network.raft();
        detector.ifPresent(enabled -> enabled.start(() -> {
            isolation.setIsolated(health().isolated());
            gate.update(health().isolated());
        }));
    }

    DiskHealth health() {
        return detector.map(StallDetector::health).orElse(DiskHealth.HEALTHY);
    }

    /** The stall alarm lasts until the ports are open again, so that the watchdog does not take them for failed. */
    List<Alarm> alarms() {
        DiskHealth disk = health();
        if (disk.state() == DiskHealth.State.STALLED) {
            String reaction = disk.isolated()
                    ? "; the broker has disconnected, so that the others take over"
                    : "; the broker stays connected, because it knows no two brokers that can take over";
            return List.of(new Alarm(Alarm.Kind.DISK_STALLED, disk.reason() + reaction));
        }
        if (gate.state() != ClientGate.State.OPEN) {
            return List.of(new Alarm(
                    Alarm.Kind.DISK_STALLED, "the disk works again, but the broker has not rejoined its cluster yet"));
        }
        return disk.state() == DiskHealth.State.HEALTHY
                ? List.of()
                : List.of(new Alarm(Alarm.Kind.DISK_SLOW, disk.reason()));
    }

    DiskTimes times() {
        return detector.map(StallDetector::times).orElse(DiskTimes.UNMEASURED);
    }

    @Override
    public void close() {
        detector.ifPresent(StallDetector::close);
    }
}

package io.flotilla.broker;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.peer.BrokerHeartbeats;
import io.flotilla.broker.peer.InternalEndpoint;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.manager.LeaderReconciler;
import io.flotilla.manager.LeaderReporter;
import io.flotilla.manager.LeaderReporterSettings;
import io.flotilla.manager.LocalReplicas;
import io.flotilla.manager.controller.BrokerHeartbeatTracker;
import io.flotilla.manager.controller.Controller;
import io.flotilla.manager.controller.MetadataGroup;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.MetadataCommand.FenceBroker;
import io.flotilla.raftlog.clock.ClusterClock;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker's control plane tasks. They send heartbeats, report leaderships, manage the Raft groups that this broker leads, and
 * run the controller while it leads the metadata group.
 */
final class ControlPlaneTasks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlPlaneTasks.class);

    /** A broker that cannot announce its shutdown in this time is fenced after its session timeout instead. */
    private static final Duration SHUTDOWN_NOTICE_TIMEOUT = Duration.ofSeconds(2);

    private final BrokerMetadata metadata;
    private final PeerId self;
    private final SteadyClock clock;
    private final LeaderReporter reporter;
    private final LeaderReconciler leaderReconciler;
    private final Controller controller;
    private final BrokerHeartbeats brokerHeartbeats;

    private ControlPlaneTasks(
            BrokerMetadata metadata,
            PeerId self,
            SteadyClock clock,
            LeaderReporter reporter,
            LeaderReconciler leaderReconciler,
            Controller controller,
            BrokerHeartbeats brokerHeartbeats) {
        this.metadata = metadata;
        this.self = self;
        this.clock = clock;
        this.reporter = reporter;
        this.leaderReconciler = leaderReconciler;
        this.controller = controller;
        this.brokerHeartbeats = brokerHeartbeats;
    }

    static ControlPlaneTasks start(
            BrokerConfig config,
            PeerId self,
            BrokerMetadata metadata,
            MetadataGroup group,
            LocalReplicas replicas,
            PeerClient peerClient,
            InternalEndpoint internal,
            ClusterClock clock,
            BrokerThreads threads) {
        BrokerHeartbeatTracker brokerHeartbeatTracker = new BrokerHeartbeatTracker();
        Consumer<PeerId> heard = peer -> brokerHeartbeatTracker.recordHeartbeat(peer, Controller.nowMillis());
        internal.serveHeartbeats(
                heard, () -> group.isReadyLeader() ? OptionalLong.of(clock.millis()) : OptionalLong.empty());
        return new ControlPlaneTasks(
                metadata,
                self,
                clock,
                LeaderReporter.start(metadata, replicas, config.nodeId(), LeaderReporterSettings.DEFAULT),
                LeaderReconciler.start(
                        metadata, replicas, self, config.control().leaderWork()),
                Controller.start(
                        metadata,
                        group,
                        self,
                        brokerHeartbeatTracker,
                        clock,
                        config.control().controller()),
                BrokerHeartbeats.start(
                        metadata,
                        self,
                        peerClient,
                        heard,
                        clock,
                        config.control().heartbeatInterval(),
                        threads.timer()));
    }

    /** Stops balancing leaders, because this broker is about to transfer all its leaderships. */
    void stopLeaderWork() {
        leaderReconciler.close();
    }

    /**
     * Fences this broker, so that the cluster does not consider it in service until its session times out. A broker that still
     * leads the metadata group has nobody to notify.
     */
    void announceShutdown() {
        brokerHeartbeats.close(); // a later heartbeat would unfence the broker
        Optional<String> directory = metadata.image().brokerOf(self).map(BrokerRegistration::directoryId);
        if (directory.isEmpty() || metadata.quorum().leader().equals(Optional.of(self.nodeId()))) {
            return;
        }
        FenceBroker goodbye = new FenceBroker(self.nodeId(), directory.get(), clock.millis());
        try {
            var unused = metadata.submit(goodbye).get(SHUTDOWN_NOTICE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException failure) {
            LOG.info("could not notify the cluster that this broker is stopping reason={}", failure.toString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        brokerHeartbeats.close();
        controller.close();
        leaderReconciler.close();
        reporter.close();
    }
}

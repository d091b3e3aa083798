package io.flotilla.broker.wiring;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.disk.DiskMonitor;
import io.flotilla.broker.disk.DiskTimes;
import io.flotilla.broker.disk.QuorumSpace;
import io.flotilla.broker.disk.SpaceCleanup;
import io.flotilla.broker.formation.ClusterDiscovery;
import io.flotilla.broker.formation.IdentifyClient;
import io.flotilla.broker.grpc.admin.RecoveryEndpoint;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.internal.v1.InternalServiceGrpc;
import io.flotilla.broker.metadata.SwitchingMetadata;
import io.flotilla.broker.observability.ClusterHealthChecks;
import io.flotilla.broker.observability.ClusterMetricsCollector;
import io.flotilla.broker.peer.GroupBrokers;
import io.flotilla.broker.peer.PeerServer;
import io.flotilla.broker.peer.VoterContacts;
import io.flotilla.broker.peer.address.PeerLocator;
import io.flotilla.broker.peer.files.RemoteReplicas;
import io.flotilla.broker.peer.files.ReplicaFilesService;
import io.flotilla.broker.peer.heartbeat.HeartbeatService;
import io.flotilla.broker.peer.heartbeat.MetadataContact;
import io.flotilla.broker.peer.membership.ChangePeerService;
import io.flotilla.broker.peer.membership.RemotePeerChanges;
import io.flotilla.broker.peer.metadata.MetadataClient;
import io.flotilla.broker.peer.metadata.MetadataService;
import io.flotilla.broker.peer.metadata.RemoteSnapshots;
import io.flotilla.broker.peer.metadata.RemoteVoters;
import io.flotilla.broker.peer.recovery.ClusterRecovery;
import io.flotilla.broker.peer.recovery.LocalSurvivor;
import io.flotilla.broker.peer.recovery.RecoveryClient;
import io.flotilla.broker.peer.recovery.RecoveryWatcher;
import io.flotilla.broker.peer.replica.HighWatermarksService;
import io.flotilla.broker.peer.replica.ReplicaClient;
import io.flotilla.broker.peer.replica.ReplicaService;
import io.flotilla.broker.peer.replica.ReplicaStatesService;
import io.flotilla.broker.peer.replica.ReplicaSurvey;
import io.flotilla.broker.peer.state.BrokerState;
import io.flotilla.broker.peer.state.NetworkHealth;
import io.flotilla.broker.peer.state.PeerStates;
import io.flotilla.broker.throttle.ReplicationThrottle;
import io.flotilla.broker.voter.LocalVoter;
import io.flotilla.broker.voter.MetadataRole;
import io.flotilla.manager.DiskReporter;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.catchup.DiskSpace;
import io.flotilla.raftlog.clock.ClockFile;
import io.flotilla.raftlog.clock.ClusterClock;
import io.flotilla.raftlog.partition.Partition;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.Leadership;
import io.flotilla.raftlog.raft.Peer;
import io.flotilla.raftlog.raft.PeerChanges;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftHost;
import io.flotilla.raftlog.raft.ReplicatedGroup;
import io.flotilla.raftlog.raft.ratis.storage.QuorumLossRecovery;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The second stage: a broker that knows its cluster and runs its Raft members. Its metadata may be outdated. */
public final class JoinedBroker implements Stage {
    final ListeningBroker broker;
    final ClusterDiscovery discovery;
    final RecoveryWatcher recoveries;
    final Membership membership;
    final PeerId self;
    final PeerServer peerServer;
    final PeerStates peerStates;
    final MetadataContact contact;
    final NetworkHealth network;
    final SwitchingMetadata metadata;
    final ClusterClock clock;
    final PartitionHost partitions;
    final MetadataRole role;
    final DiskMonitor disk;
    final ReplicaClient replicaClient;
    final ReplicaSurvey survey;
    private final LocalVoter localVoter;
    private final RaftHost host;

    /**
     * Discovers or forms the cluster, and opens this broker's storage and its Raft port. If the local metadata voter is damaged,
     * this waits for the other voters. It is one long method because the order of the steps matters.
     *
     * @param stop ends the waits when it reaches zero
     * @param fatal called when this broker must stop because its disk or its metadata cannot be trusted
     * @param restart called when a cluster recovery has replaced the metadata group
     * @throws IOException if files cannot be trusted or the port is taken
     */
    public JoinedBroker(ListeningBroker broker, CountDownLatch stop, Consumer<Throwable> fatal, Runnable restart)
            throws IOException, InterruptedException {
        BrokerConfig config = broker.config;
        DataDirectory directory = broker.directory;
        VoterContacts contacts = broker.peerClient.contacts();
        ScheduledExecutorService timer = broker.threads.timer();
        Executor requests = broker.threads.requests();
        this.broker = broker;
        discovery = new ClusterDiscovery(config, directory, broker.peerClient);
        IdentifyClient identify = new IdentifyClient(config.nodeId(), broker.peerClient);
        recoveries = new RecoveryWatcher(directory, identify, restart);
        membership = recoveries.checkAtStartup(discovery.run(stop));
        broker.fence.enter(membership);
        self = directory.identity().peerId();
        peerServer = new PeerServer(broker.internal, membership.clusterId());
        metadata = SwitchingMetadata.empty(membership.clusterId());
        contact = new MetadataContact(
                config.control().heartbeatInterval(),
                config.control().controller().sessionTimeout());
        broker.health().addAlarms(contact::alarms);
        peerStates = new PeerStates(config.nodeId(), metadata::image, broker.peerClient);
        network = new NetworkHealth(config.nodeId());
        broker.health().addAlarms(network::alarms);
        peerServer.serve(InternalServiceGrpc.getGetBrokerStateMethod(), request -> state().toResponse());

        GroupId metadataGroup = membership.metadataGroup();
        MetadataClient client = new MetadataClient(broker.peerClient);
        GroupBrokers brokers = new GroupBrokers(config.nodeId(), membership, contacts, metadata::image, this::memberOf);
        boolean isSeed = config.seeds().find(config.nodeId()).isPresent();
        int seeds = isSeed ? config.seeds().seeds().size() : 0;
        PeerChanges changes =
                new RemotePeerChanges(self, config.advertised().internal(), seeds, brokers, broker.peerClient);
        try {
            PeerLocator locator = broker.peerClient.locator();
            own(metadata.listen(locator::onImage));
            clock = openClock();
            partitions = openPartitions(brokers);

            RemoteSnapshots snapshots = new RemoteSnapshots(metadataGroup, brokers, client);
            RemoteVoters voters = new RemoteVoters(config.nodeId(), contacts, client);
            localVoter = own(new LocalVoter(
                    directory, membership, snapshots, clock, voters, changes, client, timer, requests, stop));
            boolean votes = localVoter.prepare(isSeed);

            RaftWiring raft = new RaftWiring(
                    config,
                    broker.stalls.links,
                    directory,
                    membership,
                    peer -> locator.raftAddress(peer, metadata.image()));
            host = own(raft.openHost(
                    id -> id.equals(metadataGroup) ? localVoter.state() : partitions.stateOf(id),
                    broker.observability.metrics().raft()));
            host.start();
            new ChangePeerService(host, brokers).addTo(peerServer);
            partitions.attach(host, changes);
            // Before the role, which may wait for voters that are lost.
            serveRecovery(raft, identify, restart);
            repeat(
                    new BackgroundTask(
                            "checking for a cluster recovery",
                            () -> recoveries.poll(
                                    metadata.image(), broker.health().isServing() && contact.isStable())),
                    RecoveryWatcher.INTERVAL);

            role = own(MetadataRole.start(
                    membership, localVoter, host, metadata, client, contacts, timer, requests, votes));
            new MetadataService(metadata, role::voter, contacts, requests, timer, broker.streams).addTo(peerServer);
            HeartbeatService.UNTRACKED.addTo(peerServer, role::voter);
            new ReplicaStatesService(partitions).addTo(peerServer);

            own(SpaceCleanup.start(partitions, config.disk().checkInterval()));
            disk = own(DiskMonitor.start(
                    directory.path(),
                    config.disk().reserveBytes(),
                    config.disk().checkInterval(),
                    partitions,
                    id -> QuorumSpace.dependsOn(self, metadata.image(), id),
                    role::failure,
                    new DiskReporter(metadata, self)::report,
                    fatal));
        } catch (Throwable failure) { // a half-started broker must not keep its Raft port and files
            broker.components.close();
            throw failure;
        }
        replicaClient = new ReplicaClient(broker.peerClient);
        survey = new ReplicaSurvey(config.nodeId(), partitions, replicaClient);
        addMetricsAndChecks();
    }

    /** Has a component closed with the broker, before all that were opened earlier. */
    <T extends AutoCloseable> T own(T component) {
        return broker.components.own(component);
    }

    /** Runs a short task on the broker's timer until the components that were opened later have been closed. */
    void repeat(BackgroundTask task, Duration interval) {
        long millis = interval.toMillis();
        ScheduledFuture<?> scheduled =
                broker.threads.timer().scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS);
        own(() -> scheduled.cancel(false));
    }

    private BrokerState state() {
        boolean acceptsLeadership = broker.health().isServing()
                && contact.isStable()
                && !network.isDegraded()
                && broker.stalls.alarms().isEmpty();
        return new BrokerState(acceptsLeadership, broker.stalls.times(), network.fastPeer());
    }

    /** The state machines get this lookup before the host exists, but use it only when the host runs them. */
    private Optional<ReplicatedGroup> memberOf(GroupId group) {
        return host.group(group);
    }

    private ClusterClock openClock() throws IOException {
        ClockFile file = own(ClockFile.open(broker.directory.path()));
        repeat(new BackgroundTask("saving the cluster time", file::save), ClockFile.INTERVAL);
        return file.clock();
    }

    private PartitionHost openPartitions(GroupBrokers brokers) throws IOException {
        PartitionHost opened = own(PartitionHost.open(
                broker.directory.path(),
                StorageSettings.DEFAULT.withRetentionCheckInterval(broker.config.retentionCheckInterval()),
                clock,
                new RemoteReplicas(brokers, broker.peerClient, throttle(ReplicationThrottle.Side.FOLLOWER)),
                broker.config
                        .catchUp()
                        .files()
                        .withSpace(DiskSpace.of(
                                broker.directory.path(), broker.config.disk().reserveBytes()))));
        own(new ReplicaFilesService(opened.exports(), throttle(ReplicationThrottle.Side.LEADER)))
                .addTo(peerServer);
        new ReplicaService(opened, peerStates, broker.threads.requests()).addTo(peerServer);
        new HighWatermarksService(opened::find, System::nanoTime).addTo(peerServer);
        return opened;
    }

    private void serveRecovery(RaftWiring raft, IdentifyClient identify, Runnable restart) throws IOException {
        HostPort address = broker.config.advertised().internal();
        Executor requests = broker.threads.requests();
        LocalSurvivor local = new LocalSurvivor(
                new Peer(self, address.host(), address.port()),
                membership,
                broker.directory,
                host,
                QuorumLossRecovery.of(raft.raftSettings()),
                partitions,
                metadata::image);
        ClusterRecovery recovery =
                new ClusterRecovery(local, new RecoveryClient(broker.peerClient, identify), clock, requests, restart);
        recovery.addTo(peerServer);
        broker.grpc.openEarly(new RecoveryEndpoint(recovery, broker.errors, requests), metadata::image);
    }

    private ReplicationThrottle throttle(ReplicationThrottle.Side side) {
        return new ReplicationThrottle(side, self.nodeId(), metadata::image, System::nanoTime);
    }

    private void addMetricsAndChecks() {
        ClusterHealthChecks checks = new ClusterHealthChecks(self, metadata, role, partitions);
        broker.health().addLivenessCheck(checks::liveness);
        broker.health().addReadinessCheck(checks::readiness);
        broker.health().addAlarms(checks::alarms);
        broker.observability.addCollector(
                new ClusterMetricsCollector(broker.config, metadata, role, partitions, disk, survey)::collect);
    }

    @Override
    public Optional<BrokerRegistration> registrationOf(int brokerId) {
        return metadata.image().broker(brokerId);
    }

    @Override
    public List<DiskTimes> peerDiskTimes(Duration refreshInterval) {
        return peerStates.diskTimes(refreshInterval);
    }

    @Override
    public Leadership leadershipOf(String topic, int partition) {
        return metadata.image()
                .topic(topic)
                .flatMap(known -> partitions.find(known.partitionId(partition)))
                .map(Partition::leadership)
                .orElse(Leadership.UNKNOWN);
    }

    @Override
    public void abandon() {
        partitions.abandon();
        localVoter.abandon();
    }
}

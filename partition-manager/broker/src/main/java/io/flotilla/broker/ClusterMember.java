package io.flotilla.broker;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.RaftTls;
import io.flotilla.broker.disk.DiskMonitor;
import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.group.GroupLag;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Membership;
import io.flotilla.broker.metadata.BrokerMetadata;
import io.flotilla.broker.metadata.ImageAwaiter;
import io.flotilla.broker.metadata.VoterMetadata;
import io.flotilla.broker.network.BrokerNetwork;
import io.flotilla.broker.peer.ChangePeerHandler;
import io.flotilla.broker.peer.DescribeMemberHandler;
import io.flotilla.broker.peer.GroupBrokers;
import io.flotilla.broker.peer.HighWatermarksHandler;
import io.flotilla.broker.peer.InitialClusterTime;
import io.flotilla.broker.peer.InternalEndpoint;
import io.flotilla.broker.peer.LeaderRequestHandler;
import io.flotilla.broker.peer.PeerClient;
import io.flotilla.broker.peer.RemotePeerChanges;
import io.flotilla.broker.peer.RemoteReplicas;
import io.flotilla.broker.peer.RemoteSnapshots;
import io.flotilla.broker.peer.RemoteTransactions;
import io.flotilla.broker.peer.RemoteVoters;
import io.flotilla.broker.peer.ReplicaFilesHandler;
import io.flotilla.broker.peer.ReplicaStatesHandler;
import io.flotilla.broker.peer.ReplicaSurvey;
import io.flotilla.broker.peer.TransactionRequestHandler;
import io.flotilla.broker.peer.VoterContacts;
import io.flotilla.broker.produce.ProducerIds;
import io.flotilla.broker.throttle.ReplicationThrottle;
import io.flotilla.broker.transaction.MarkerWriter;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.broker.transaction.TransactionPeers;
import io.flotilla.broker.transaction.TransactionRouter;
import io.flotilla.broker.voter.LocalVoter;
import io.flotilla.broker.voter.MetadataRole;
import io.flotilla.manager.DiskReporter;
import io.flotilla.manager.LocalReplicas;
import io.flotilla.manager.ReplicaReconciler;
import io.flotilla.manager.ReplicaReconcilerSettings;
import io.flotilla.manager.controller.TopicPurger;
import io.flotilla.manager.controller.TopicPurgerSettings;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.replica.MetadataReplica;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.clock.ClockFile;
import io.flotilla.raftlog.clock.ClusterClock;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.partition.StorageSettings;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogSharing;
import io.flotilla.raftlog.raft.PeerChanges;
import io.flotilla.raftlog.raft.PeerId;
import io.flotilla.raftlog.raft.RaftHost;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedStateFactory;
import io.flotilla.raftlog.raft.ratis.RatisHost;
import io.flotilla.raftlog.tls.UnusableTlsFile;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The components that a broker runs once it knows its cluster: its replicas, its Raft members, its view of the metadata, and the
 * loops that reconcile the replicas with the metadata.
 */
final class ClusterMember implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);

    /** How long this broker waits for the image that contains its registration. */
    private static final Duration IMAGE_TIMEOUT = Duration.ofMinutes(1);

    private final BrokerConfig config;
    private final DataDirectory directory;
    private final Membership membership;
    private final VoterContacts contacts;
    private final PeerClient peerClient;
    private final BrokerThreads threads;
    private final PeerId self;

    /** Closed in the reverse order of opening. */
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    private final RaftObserver raftObserver;
    private final CountDownLatch stop;
    private final GroupBrokers groupBrokers;
    private final PeerChanges peerChanges;
    private final ClusterClock clock;
    private final PartitionHost partitions;
    private final MetadataRole role;
    private final BrokerNetwork network;
    private volatile @Nullable LocalVoter localVoter;
    private final BrokerMetadata metadata;
    private final DiskMonitor disk;
    private final InternalEndpoint internal;
    private volatile @Nullable ControlPlaneTasks duties;
    private volatile @Nullable GroupCoordinator groups;
    private volatile @Nullable GroupLag groupLag;
    private volatile @Nullable TransactionRouter transactions;
    private volatile @Nullable Exception closeFailure;

    private ClusterMember(
            BrokerConfig config,
            DataDirectory directory,
            Membership membership,
            VoterContacts contacts,
            PeerClient peerClient,
            BrokerThreads threads,
            InternalEndpoint internal,
            BrokerNetwork network,
            RaftObserver raftObserver,
            CountDownLatch stop,
            Consumer<Throwable> fatal)
            throws IOException {
        this.config = config;
        this.directory = directory;
        this.membership = membership;
        this.contacts = contacts;
        this.peerClient = peerClient;
        this.threads = threads;
        this.internal = internal;
        this.network = network;
        this.raftObserver = raftObserver;
        this.stop = stop;
        this.self = directory.identity().peerId();
        try {
            this.groupBrokers = new GroupBrokers(config.nodeId(), membership, contacts);
            this.peerChanges = new RemotePeerChanges(
                    self,
                    config.advertised().internal(),
                    isSeed() ? config.seeds().seeds().size() : 0,
                    groupBrokers,
                    peerClient);
            this.clock = openClock();
            this.partitions = own(PartitionHost.open(
                    directory.path(),
                    StorageSettings.DEFAULT.withRetentionCheckInterval(config.retentionCheckInterval()),
                    clock,
                    new RemoteReplicas(groupBrokers, peerClient, throttle(ReplicationThrottle.Side.FOLLOWER)),
                    config.catchUp().files()));
            internal.serve(own(new ReplicaFilesHandler(
                    membership.clusterId(), partitions.exports(), throttle(ReplicationThrottle.Side.LEADER))));
            internal.serve(new DescribeMemberHandler(membership.clusterId(), partitions::statistics));
            internal.serve(new HighWatermarksHandler(membership.clusterId(), partitions::find, System::nanoTime));
            internal.serve(new LeaderRequestHandler(membership.clusterId(), partitions::find));
            this.role = own(startRaft(internal));
            internal.serve(new ReplicaStatesHandler(membership.clusterId(), partitions));
            this.metadata = role.metadata();
            groupBrokers.attach(metadata::image);
            internal.serveImages(metadata);
            this.disk = own(DiskMonitor.start(
                    directory.path(),
                    config.disk().reserveBytes(),
                    config.disk().checkInterval(),
                    partitions,
                    this::metadataFailure,
                    new DiskReporter(metadata, self)::report,
                    fatal));
        } catch (Throwable failure) { // a half-started member must not keep its ports and files
            close();
            throw failure;
        }
    }

    /**
     * Opens this broker's storage and its Raft port. If the local metadata voter is damaged, this waits for the other voters. The
     * caller owns the result.
     *
     * @param network carries the connections between Raft members
     * @param stop ends that wait, and the wait for registration, when it reaches zero
     * @param fatal called when this broker must stop because its disk or its metadata cannot be trusted
     * @throws IOException if files cannot be trusted or the port is taken
     */
    static ClusterMember open(
            BrokerConfig config,
            DataDirectory directory,
            Membership membership,
            VoterContacts contacts,
            PeerClient peerClient,
            BrokerThreads threads,
            InternalEndpoint internal,
            BrokerNetwork network,
            RaftObserver raftObserver,
            CountDownLatch stop,
            Consumer<Throwable> fatal)
            throws IOException {
        return new ClusterMember(
                config,
                directory,
                membership,
                contacts,
                peerClient,
                threads,
                internal,
                network,
                raftObserver,
                stop,
                fatal);
    }

    private <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        return resource;
    }

    private ReplicationThrottle throttle(ReplicationThrottle.Side side) {
        return new ReplicationThrottle(side, config.nodeId(), groupBrokers::image, System::nanoTime);
    }

    private ClusterClock openClock() throws IOException {
        ClockFile file = own(ClockFile.open(directory.path()));
        long millis = ClockFile.INTERVAL.toMillis();
        BackgroundTask note = new BackgroundTask("saving the cluster time", file::save);
        ScheduledFuture<?> noting = threads.timer().scheduleWithFixedDelay(note, millis, millis, TimeUnit.MILLISECONDS);
        own(() -> noting.cancel(false));
        return file.clock();
    }

    private MetadataRole startRaft(InternalEndpoint internal) throws IOException {
        GroupId metadataGroup = MetadataReplica.groupIdOf(membership.clusterId());
        LocalVoter opened = own(new LocalVoter(
                directory,
                membership,
                new RemoteSnapshots(metadataGroup, groupBrokers, peerClient),
                clock,
                new RemoteVoters(config.nodeId(), contacts, peerClient),
                peerChanges,
                peerClient,
                threads.timer(),
                threads.requests(),
                stop));
        localVoter = opened;
        boolean votes = opened.prepare(isSeed());
        RaftHost host = own(openHost(id -> id.equals(metadataGroup) ? opened.state() : partitions.stateOf(id)));
        groupBrokers.attach(host);
        host.start();
        internal.serve(new ChangePeerHandler(membership.clusterId(), host, groupBrokers));
        partitions.attach(host, peerChanges);
        return MetadataRole.start(
                membership, opened, host, internal, peerClient, contacts, threads.timer(), threads.requests(), votes);
    }

    private boolean isSeed() {
        return config.seeds().find(config.nodeId()).isPresent();
    }

    private RaftHost openHost(ReplicatedStateFactory states) throws IOException {
        RaftSettings settings = raftSettings();
        try {
            return RatisHost.open(settings, self, states, raftObserver);
        } catch (UnusableTlsFile unusable) {
            throw new IOException(RaftTls.errorMessage(config, unusable), unusable);
        }
    }

    private RaftSettings raftSettings() {
        RaftSettings.Transport plain = RaftSettings.Transport.DEFAULT
                .withKind(config.raftTransport())
                .withRealm(membership.clusterId())
                .withAnnouncesCommits(config.rackAwareReads())
                .withLinks(network.raft());
        HostPort bound = config.listeners().internal();
        return RaftSettings.in(directory.path().resolve("raft"))
                .withAddress(
                        bound.host().equals("*") ? "0.0.0.0" : bound.host(),
                        config.advertised().internal().host(),
                        bound.port())
                .withElectionTimeout(
                        config.raftTimeouts().electionMin(),
                        config.raftTimeouts().electionMax())
                .withTransport(RaftTls.applyTo(config, plain))
                .withLog(new RaftSettings.Log(
                        RaftSettings.Log.DEFAULT.entryBytesMax(),
                        config.capacity().raftSegmentBytes(),
                        config.catchUp().raftLogKeptBytesMax(),
                        new LogSharing(
                                config.wal().bytes(),
                                this::sharesLog,
                                config.wal().sideloadBytesMin())));
    }

    /**
     * Returns whether a Raft group uses the write-ahead log. The metadata group never does, so that it does not queue
     * behind records. Partitions do once the directory's format version locks out the first release, which would miss their
     * entries.
     */
    private boolean sharesLog(GroupId group) {
        return Feature.WRITE_AHEAD_LOG.isEnabledAt(directory.identity().formatVersion())
                && !group.equals(MetadataReplica.groupIdOf(membership.clusterId()));
    }

    /**
     * Registers this broker with the cluster, however long that takes, and then starts reconciling its replicas.
     *
     * @param requireOwnCluster throws if the seeds belong to another cluster; called after each failed registration
     * @throws IOException if the cluster rejects this broker
     */
    void register(Runnable requireOwnCluster) throws IOException, InterruptedException {
        Registration registration = registration(config.capacity().replicasMax());
        long registeredAt = registration.register(stop, requireOwnCluster);
        awaitImage(registeredAt);
        if (!metadata.image().supports(Feature.WRITE_AHEAD_LOG)) { // replicas with their own logs need more memory
            registration = registration(config.capacity().unsharedReplicasMax());
            awaitImage(registration.register(stop, requireOwnCluster));
        }
        InitialClusterTime.of(metadata, self, peerClient).await(clock, stop);
        own(metadata.listen(new FeatureLevelUpdater(directory, partitions, threads.requests())::onImage));
        own(metadata.listen(registration::onImage));
        LocalReplicas replicas = LocalReplicas.of(partitions);
        own(ReplicaReconciler.start(
                metadata, replicas, self, membership.clusterId(), registeredAt, ReplicaReconcilerSettings.DEFAULT));
        own(partitions.startScrubbing(config.scrubbing(), List.of(MetadataReplica.groupIdOf(membership.clusterId()))));
        own(partitions.startRetention(id -> metadata.image().topic(id.topicId()).map(Topic::retention)));
        own(partitions.startCleanup(
                id -> metadata.image().topic(id.topicId()).map(Topic::cleanup), config.cleanupInterval()));
        duties = own(
                ControlPlaneTasks.start(config, self, metadata, role, replicas, peerClient, internal, clock, threads));
        own(TopicPurger.start(metadata, role::isReadyLeader, TopicPurgerSettings.DEFAULT, clock));
        GroupCoordinator coordinator =
                own(GroupCoordinator.start(role.groups(), config.groups(), clock, threads.timer()));
        groups = coordinator;
        GroupLag lag = own(new GroupLag(coordinator, peerClient::readHighWatermarks, Clock.systemUTC()));
        groupLag = lag;
        transactions = startTransactions();
        lag.refresh(threads.timer());
    }

    private TransactionRouter startTransactions() {
        TransactionPeers peers = new RemoteTransactions(peerClient, metadata::image);
        MarkerWriter writer = new MarkerWriter(partitions::find, Clock.systemUTC());
        TransactionCoordinator coordinator = own(new TransactionCoordinator(
                role.groups(),
                config.transactions(),
                clock,
                new ProducerIds(metadata)::next,
                (brokerId, markers) ->
                        brokerId == config.nodeId() ? writer.write(markers) : peers.writeMarkers(brokerId, markers),
                threads.requests()));
        coordinator.start(threads.timer());
        internal.serve(new TransactionRequestHandler(membership.clusterId(), coordinator, writer));
        return new TransactionRouter(
                config.nodeId(), () -> metadata.quorum().leader(), coordinator, peers, threads.requests());
    }

    private Registration registration(int replicasMax) {
        return new Registration(config, self.directoryId(), replicasMax, metadata, clock.millis(), threads.timer());
    }

    /** Waits for a current image. With one from before the restart, this broker would report existing topics as unknown. */
    private void awaitImage(long version) throws IOException, InterruptedException {
        try {
            long seen =
                    ImageAwaiter.atLeast(metadata, version, IMAGE_TIMEOUT).get().version();
            if (seen < version) {
                throw new IOException("the cluster's metadata did not reach this broker within " + IMAGE_TIMEOUT
                        + ": it has version " + seen + ", the cluster " + version + "; check the connection to "
                        + membership.voters());
            }
        } catch (ExecutionException bug) {
            throw new IllegalStateException("unexpected failure while waiting for a metadata image", bug);
        }
    }

    BrokerMetadata metadata() {
        return metadata;
    }

    PartitionHost partitions() {
        return partitions;
    }

    ReplicaSurvey survey() {
        return new ReplicaSurvey(config.nodeId(), partitions, peerClient);
    }

    /** Stops balancing leaders, ahead of {@link #transferLeaderships}. */
    void prepareShutdown() {
        ControlPlaneTasks running = duties;
        if (running != null) {
            running.stopLeaderWork();
        }
    }

    /** Returns the group coordinator, which is active while this broker leads the metadata group; empty before registration. */
    Optional<GroupCoordinator> groups() {
        return Optional.ofNullable(groups);
    }

    /** Returns the way to the transaction coordinator; empty before registration. */
    Optional<TransactionRouter> transactions() {
        return Optional.ofNullable(transactions);
    }

    /** Returns the lag tracker of consumer groups; empty before registration. */
    Optional<GroupLag> groupLag() {
        return Optional.ofNullable(groupLag);
    }

    DiskMonitor disk() {
        return disk;
    }

    PeerId self() {
        return self;
    }

    /** Returns the local metadata replica, if this broker is a voter. */
    Optional<VoterMetadata> voter() {
        return role.voter();
    }

    /** Returns why the local metadata replica has stopped, if this broker should be a voter and the replica has failed. */
    Optional<Throwable> metadataFailure() {
        return role.failure();
    }

    String clusterId() {
        return membership.clusterId();
    }

    /** Transfers this broker's leaderships to other brokers and announces the shutdown to the cluster. */
    void transferLeaderships(Duration atMost) {
        LeadershipTransfers transfers =
                new LeadershipTransfers(config.control().leaderWork().transfersMax());
        MetadataImage image = metadata.image();
        // The metadata group goes first, because all other groups depend on it.
        voter().ifPresent(voter -> transfers.add(
                "metadata",
                voter.leadership(),
                () -> LeadershipTransfers.successors(
                        voter.voters(), voter.votersInStep(), LeadershipTransfers.isInService(image)),
                voter::transferLeadership));
        transfers.addPartitions(partitions.all(), image);
        transfers.run(atMost);
        ControlPlaneTasks running = duties;
        if (running != null) {
            running.announceShutdown();
        }
    }

    /** Makes {@link #close} leave the files as a killed process would, without final checkpoints and snapshots. */
    void abandon() {
        partitions.abandon();
        LocalVoter abandoned = localVoter;
        if (abandoned != null) {
            abandoned.abandon();
        }
    }

    @Override
    public void close() {
        for (AutoCloseable resource = resources.poll(); resource != null; resource = resources.poll()) {
            close(resource);
        }
    }

    /** Returns the first failure of {@link #close}. */
    Optional<Exception> closeFailure() {
        return Optional.ofNullable(closeFailure);
    }

    private void close(@Nullable AutoCloseable resource) {
        try {
            if (resource != null) {
                resource.close();
            }
        } catch (Exception failure) { // the others must be closed too
            LOG.error("could not close {}", resource, failure);
            if (closeFailure == null) {
                closeFailure = failure;
            }
        }
    }
}

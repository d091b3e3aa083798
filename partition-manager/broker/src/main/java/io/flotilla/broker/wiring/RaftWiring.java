package io.flotilla.broker.wiring;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.RaftTls;
import io.flotilla.broker.identity.DataDirectory;
import io.flotilla.broker.identity.Membership;
import io.flotilla.protocol.address.HostPort;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.link.LinkObserver;
import io.flotilla.raftlog.raft.GroupId;
import io.flotilla.raftlog.raft.LogSharing;
import io.flotilla.raftlog.raft.PeerResolver;
import io.flotilla.raftlog.raft.RaftHost;
import io.flotilla.raftlog.raft.RaftObserver;
import io.flotilla.raftlog.raft.RaftSettings;
import io.flotilla.raftlog.raft.ReplicatedStateFactory;
import io.flotilla.raftlog.raft.ratis.RatisHost;
import io.flotilla.raftlog.tls.UnusableTlsFile;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the Raft host with the settings that follow from the broker's configuration. */
record RaftWiring(
        BrokerConfig config,
        LinkObserver links,
        DataDirectory directory,
        Membership membership,
        PeerResolver resolver) {
    private static final Logger LOG = LoggerFactory.getLogger(RaftWiring.class);

    RaftHost openHost(ReplicatedStateFactory states, RaftObserver observer) throws IOException {
        warnIfUnreachable();
        RaftSettings settings = raftSettings();
        try {
            return RatisHost.open(settings, directory.identity().peerId(), states, observer);
        } catch (UnusableTlsFile unusable) {
            throw new IOException(RaftTls.errorMessage(config, unusable), unusable);
        }
    }

    /** Ratis's transport has no resolver. The broker starts anyway, because its former name may still lead to it. */
    private void warnIfUnreachable() {
        if (config.raftTransport() != RaftSettings.Transport.Kind.GRPC) {
            return;
        }
        membership.voters().stream()
                .filter(voter -> voter.id().equals(directory.identity().peerId()))
                .map(voter -> new HostPort(voter.host(), voter.port()))
                .filter(former -> !former.equals(config.advertised().internal()))
                .forEach(former -> LOG.warn(
                        "with raft.transport=grpc, the other brokers still connect to this broker's former address {};"
                                + " set raft.transport=netty on all brokers",
                        former));
    }

    RaftSettings raftSettings() {
        RaftSettings.Transport plain = RaftSettings.Transport.DEFAULT
                .withKind(config.raftTransport())
                .withRealm(membership.clusterId())
                .withResolver(Optional.of(resolver))
                .withAnnouncesCommits(config.rackAwareReads())
                .withLinks(links);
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
                && !group.equals(membership.metadataGroup());
    }
}

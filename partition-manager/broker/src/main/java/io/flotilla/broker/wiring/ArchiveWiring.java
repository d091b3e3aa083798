package io.flotilla.broker.wiring;

import io.flotilla.archive.BrokerArchive;
import io.flotilla.archive.context.ArchiveContext;
import io.flotilla.broker.grpc.admin.BackupEndpoint;
import io.flotilla.broker.metadata.ImageAwaiter;
import io.flotilla.broker.observability.ArchiveMonitor;
import io.flotilla.broker.peer.archive.ArchiveCalls;
import io.flotilla.broker.voter.VoterLeader;
import io.flotilla.raftlog.catchup.DiskSpace;
import io.grpc.BindableService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The backup and tiered storage: the broker's archive, its calls between brokers, its monitoring and its requests. */
final class ArchiveWiring {
    private static final Duration IMAGE_TIMEOUT = Duration.ofSeconds(10);

    private final ListeningBroker broker;
    private final JoinedBroker joined;
    final BrokerArchive archive;

    ArchiveWiring(ListeningBroker broker, JoinedBroker joined) throws IOException {
        this.broker = broker;
        this.joined = joined;
        Path directory = broker.directory.path();
        ArchiveContext context = ArchiveContext.of(broker.config.archive(), joined.self, joined.metadata, joined.clock);
        archive = joined.own(new BrokerArchive(
                context,
                new BrokerArchive.Host(
                        joined.partitions,
                        new VoterLeader(joined.role),
                        new ArchiveCalls(broker.peerClient, joined.metadata::image),
                        directory,
                        DiskSpace.of(directory, broker.config.disk().reserveBytes()),
                        broker.threads.requests(),
                        version -> ImageAwaiter.atLeast(joined.metadata, version, IMAGE_TIMEOUT))));
        ArchiveCalls.serve(joined.peerServer, archive);
        ArchiveMonitor monitor =
                new ArchiveMonitor(archive, context.settings(), context.stores().counts());
        broker.observability.addCollector(monitor::collect);
        broker.health().addAlarms(monitor::alarms);
    }

    BindableService grpcService() {
        return new BackupEndpoint(archive, joined.metadata::image, broker.errors, broker.threads.requests());
    }
}

package io.flotilla.broker.service;

import io.flotilla.broker.fetch.FetchService;
import io.flotilla.broker.fetch.OffsetFinder;
import io.flotilla.broker.metrics.ClientMetrics;
import io.flotilla.broker.produce.ProduceService;
import io.flotilla.broker.produce.ProducerIds;
import io.flotilla.broker.produce.TransactionVerifier;
import io.flotilla.broker.replica.ReplicaLookup;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** The services that append and read records. */
public record DataServices(
        ReplicaLookup replicas,
        ProduceService produce,
        ProducerIds producerIds,
        FetchService fetch,
        OffsetFinder offsets) {

    /**
     * @param appendRefusal returns why this broker refuses appends at the moment, if it does
     * @param coordinator confirms the first batches of transactions
     * @param readWaitingMax the most concurrent delayed fetches
     * @param executor runs offset searches and woken fetches
     * @param timer expires delayed fetches
     */
    public static DataServices of(
            ClusterMetadata metadata,
            PartitionHost partitions,
            Supplier<Optional<Refused>> appendRefusal,
            TransactionVerifier.Coordinator coordinator,
            ClientMetrics metrics,
            int readWaitingMax,
            Executor executor,
            ScheduledExecutorService timer) {
        ReplicaLookup replicas = new ReplicaLookup(metadata, partitions::find);
        return new DataServices(
                replicas,
                new ProduceService(metadata, replicas, appendRefusal, Clock.systemUTC(), coordinator),
                new ProducerIds(metadata),
                new FetchService(replicas, metrics, timer, executor, readWaitingMax),
                new OffsetFinder(replicas, executor));
    }
}

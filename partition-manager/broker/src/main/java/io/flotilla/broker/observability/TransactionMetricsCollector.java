package io.flotilla.broker.observability;

import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.raftlog.partition.replica.PartitionHost;
import io.flotilla.raftlog.partition.rules.OpenTransaction;

/** Collects the metrics of transactions at each scrape. */
public record TransactionMetricsCollector(TransactionCoordinator coordinator, PartitionHost partitions) {
    private static final double MILLIS_PER_SECOND = 1_000;

    public void collect(Samples samples) {
        TransactionCoordinator.Counts ended = coordinator.counts();
        samples.add(Metric.TRANSACTIONS_ENDED, ended.commits(), "commit");
        samples.add(Metric.TRANSACTIONS_ENDED, ended.aborts(), "abort");
        samples.add(Metric.TRANSACTIONS_ENDED, ended.timeouts(), "timeout");
        if (coordinator.isCoordinator()) {
            samples.add(Metric.TRANSACTIONAL_IDS, coordinator.transactions().size());
            samples.add(Metric.TRANSACTIONS_OPEN, coordinator.transactions().activeCount());
        }
        long nowMillis = coordinator.clock().millis();
        long oldestMillis = partitions.all().stream()
                .filter(partition -> partition.leadership().isLeader())
                .flatMap(partition -> partition.oldestOpenTransaction().stream())
                .mapToLong(OpenTransaction::startMillis)
                .reduce(nowMillis, Math::min);
        samples.add(Metric.OPEN_TRANSACTION_AGE, (nowMillis - oldestMillis) / MILLIS_PER_SECOND);
    }
}

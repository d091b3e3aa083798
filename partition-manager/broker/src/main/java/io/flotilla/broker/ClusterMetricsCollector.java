package io.flotilla.broker;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.disk.SpaceLevel;
import io.flotilla.broker.group.GroupCoordinator;
import io.flotilla.broker.group.GroupLag;
import io.flotilla.broker.group.GroupStatus;
import io.flotilla.broker.group.GroupView;
import io.flotilla.broker.metadata.VoterMetadata;
import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import io.flotilla.broker.transaction.TransactionCoordinator;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.raftlog.partition.repair.ScrubProgress;
import io.flotilla.raftlog.partition.rules.OpenTransaction;
import io.flotilla.raftlog.raft.GroupProgress;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Collects the metrics of the metadata, consumer groups, transactions, the disk and background work at each scrape. */
final class ClusterMetricsCollector {
    private static final double MILLIS_PER_SECOND = 1_000;

    private final BrokerConfig config;
    private final ClusterMember member;

    ClusterMetricsCollector(BrokerConfig config, ClusterMember member) {
        this.config = config;
        this.member = member;
    }

    void collect(Samples samples) {
        collectMetadata(samples);
        collectDisk(samples);
        member.groups().ifPresent(coordinator -> collectGroups(samples, coordinator));
        member.groupLag().ifPresent(lag -> collectLag(samples, lag.lags(), lag.omittedGroups()));
        member.transactions().ifPresent(router -> collectTransactions(samples, router.local()));
        ScrubProgress scrub = member.partitions().scrubProgress();
        samples.add(Metric.SCRUB_BYTES, scrub.checkedBytes());
        samples.add(Metric.SCRUB_ROUNDS, scrub.rounds());
        samples.add(Metric.SCRUB_TIME, scrub.lastRoundEndedMillis() / MILLIS_PER_SECOND);
        samples.add(Metric.FETCHED_BYTES, member.partitions().fetchedBytes());
    }

    private void collectMetadata(Samples samples) {
        MetadataImage image = member.metadata().image();
        samples.add(Metric.METADATA_VERSION, image.version());
        samples.add(Metric.BROKERS, image.brokers().size());
        samples.add(Metric.TOPICS, image.topics().size());
        samples.add(Metric.PARTITIONS, image.partitionCount());
        Optional<Integer> leader = member.metadata().quorum().leader();
        samples.add(Metric.METADATA_LEADER_KNOWN, leader.isPresent());
        samples.add(
                Metric.METADATA_LEADER,
                leader.filter(id -> id == config.nodeId()).isPresent());
        samples.add(
                Metric.METADATA_LAG,
                member.voter()
                        .flatMap(VoterMetadata::progress)
                        .map(GroupProgress::applyLag)
                        .orElse(0L));
    }

    private static void collectGroups(Samples samples, GroupCoordinator coordinator) {
        samples.add(Metric.GROUP_REBALANCES, coordinator.rebalances());
        samples.add(Metric.OFFSET_COMMITS, coordinator.commits());
        samples.add(Metric.OFFSET_COMMIT_ENTRIES, coordinator.commitEntries());
        if (!coordinator.isCoordinator()) {
            return;
        }
        Map<GroupStatus.State, Integer> states = new EnumMap<>(GroupStatus.State.class);
        int members = 0;
        for (GroupView group : coordinator.views().all(coordinator.groups())) {
            states.merge(group.status().state(), 1, Integer::sum);
            members += group.members().size();
        }
        for (GroupStatus.State state : GroupStatus.State.values()) {
            samples.add(
                    Metric.GROUPS, states.getOrDefault(state, 0), state.name().toLowerCase(Locale.ROOT));
        }
        samples.add(Metric.GROUP_MEMBERS, members);
    }

    private void collectTransactions(Samples samples, TransactionCoordinator coordinator) {
        TransactionCoordinator.Counts ended = coordinator.counts();
        samples.add(Metric.TRANSACTIONS_ENDED, ended.commits(), "commit");
        samples.add(Metric.TRANSACTIONS_ENDED, ended.aborts(), "abort");
        samples.add(Metric.TRANSACTIONS_ENDED, ended.timeouts(), "timeout");
        if (coordinator.isCoordinator()) {
            samples.add(Metric.TRANSACTIONAL_IDS, coordinator.transactions().size());
            samples.add(Metric.TRANSACTIONS_OPEN, coordinator.transactions().activeCount());
        }
        long nowMillis = coordinator.clock().millis();
        long oldestMillis = member.partitions().all().stream()
                .filter(partition -> partition.leadership().isLeader())
                .flatMap(partition -> partition.oldestOpenTransaction().stream())
                .mapToLong(OpenTransaction::startMillis)
                .reduce(nowMillis, Math::min);
        samples.add(Metric.OPEN_TRANSACTION_AGE, (nowMillis - oldestMillis) / MILLIS_PER_SECOND);
    }

    private void collectLag(Samples samples, List<GroupLag.Lag> lags, int omittedGroups) {
        int reported = Math.min(lags.size(), config.metricsGroupsMax());
        samples.add(Metric.GROUP_LAGS_UNTOLD, lags.size() - reported + omittedGroups);
        lags.subList(0, reported).forEach(lag -> {
            samples.add(Metric.GROUP_LAG_UNKNOWN, lag.unknownPartitions(), lag.group(), lag.topic());
            lag.records().ifPresent(records -> samples.add(Metric.GROUP_LAG, records, lag.group(), lag.topic()));
            lag.millis()
                    .ifPresent(millis ->
                            samples.add(Metric.GROUP_LAG_TIME, millis / MILLIS_PER_SECOND, lag.group(), lag.topic()));
        });
    }

    private void collectDisk(Samples samples) {
        samples.add(Metric.DISK_FREE, config.dataDirectory().toFile().getUsableSpace());
        samples.add(Metric.DISK_TOTAL, config.dataDirectory().toFile().getTotalSpace());
        samples.add(Metric.DISK_RESERVE, config.disk().reserveBytes());
        samples.add(Metric.DISK_LEVEL, number(member.disk().level()));
    }

    /** Returns the value that {@link Metric#DISK_LEVEL} documents. */
    private static long number(SpaceLevel level) {
        return switch (level) {
            case ENOUGH -> 0;
            case LOW -> 1;
            case CRITICAL -> 2;
        };
    }
}

package io.flotilla.archive.admin;

import io.flotilla.archive.context.ArchiveContext;
import io.flotilla.archive.restore.Restorer;
import io.flotilla.archive.store.StoreUrl;
import io.flotilla.archive.v1.BrokerArchiveStatus;
import io.flotilla.archive.v1.BrokerStatusRequest;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Topic;
import io.flotilla.metadata.archive.ArchiveState;
import io.flotilla.metadata.archive.PointName;
import io.flotilla.protocol.v1.ArchiveSource;
import io.flotilla.protocol.v1.DescribeTopicStorageResponse;
import io.flotilla.protocol.v1.GetBackupStatusResponse;
import io.flotilla.protocol.v1.PartitionStorage;
import io.flotilla.protocol.v1.RestoringTopic;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;

/** Describes the backup from the image and from what each broker reports. It never calls the object store. Threading: thread-safe. */
public final class BackupStatus {
    private final ArchiveContext context;
    private final BiFunction<Integer, BrokerStatusRequest, CompletableFuture<BrokerArchiveStatus>> brokers;

    public BackupStatus(
            ArchiveContext context,
            BiFunction<Integer, BrokerStatusRequest, CompletableFuture<BrokerArchiveStatus>> brokers) {
        this.context = context;
        this.brokers = brokers;
    }

    /** Returns the time since the newest complete point or the start of the archive; empty before that. */
    public Optional<Duration> age() {
        ArchiveState state = context.metadata().image().archive();
        long sinceMillis = state.newestComplete().map(PointName::clusterMillis).orElse(state.startMillis());
        return state.isStarted()
                ? Optional.of(Duration.ofMillis(Math.max(0, context.clock().millis() - sinceMillis)))
                : Optional.empty();
    }

    public CompletableFuture<GetBackupStatusResponse> describe() {
        return reports(BrokerStatusRequest.getDefaultInstance()).thenApply(reports -> {
            GetBackupStatusResponse.Builder response =
                    describe(context.metadata().image());
            reports.forEach((broker, report) -> {
                response.setUnarchivedBytes(response.getUnarchivedBytes() + report.getUnarchivedBytes());
                response.setRestoreBytesLeft(response.getRestoreBytesLeft() + report.getRestoreBytesLeft());
                report.getProblemsList().forEach(problem -> response.addProblems("broker " + broker + ": " + problem));
            });
            return response.build();
        });
    }

    private GetBackupStatusResponse.Builder describe(MetadataImage image) {
        ArchiveState state = image.archive();
        String url = context.settings().url().map(StoreUrl::toString).orElse("");
        GetBackupStatusResponse.Builder response = GetBackupStatusResponse.newBuilder()
                .setUrl(url)
                .setArchive(state.id())
                .setReplaying(state.isReplaying());
        state.newestComplete()
                .ifPresent(point -> response.setNewestComplete(PointDescriptions.summaryOf(state.id(), point)));
        age().ifPresent(age ->
                response.getAgeBuilder().setSeconds(age.getSeconds()).setNanos(age.getNano()));
        state.sources()
                .forEach((archive, source) -> response.addSources(ArchiveSource.newBuilder()
                        .setArchive(archive)
                        .setUrl(source.url().isEmpty() ? url : source.url())
                        .setAdopted(source.adopted())));
        state.restores().keySet().stream()
                .flatMap(id -> image.topic(id).stream())
                .sorted(Comparator.comparing(Topic::name))
                .forEach(topic -> response.addRestoring(RestoringTopic.newBuilder()
                        .setTopic(topic.name())
                        .setPartitionCount(topic.partitions().size())
                        .setRestoredPartitionCount((int) topic.partitions().stream()
                                .filter(Restorer::isRestored)
                                .count())));
        return response;
    }

    public CompletableFuture<DescribeTopicStorageResponse> describe(Topic topic) {
        if (context.metadata().image().archive().equals(ArchiveState.NONE)) {
            return CompletableFuture.completedFuture(DescribeTopicStorageResponse.getDefaultInstance());
        }
        return reports(BrokerStatusRequest.newBuilder()
                        .setTopicId(topic.id().toString())
                        .build())
                .thenApply(reports -> {
                    Map<Integer, PartitionStorage> partitions = new TreeMap<>();
                    reports.values().stream()
                            .flatMap(report -> report.getPartitionsList().stream())
                            .forEach(sizes -> partitions.put(
                                    sizes.getPartition(),
                                    PartitionStorage.newBuilder()
                                            .setPartition(sizes.getPartition())
                                            .setLocalBytes(sizes.getLocalBytes())
                                            .setArchivedBytes(sizes.getArchivedBytes())
                                            .setLocalStartOffset(sizes.getLocalStartOffset())
                                            .build()));
                    return DescribeTopicStorageResponse.newBuilder()
                            .addAllPartitions(partitions.values())
                            .build();
                });
    }

    /** A broker that does not respond reports nothing; {@code flotilla cluster status} is about those. */
    private CompletableFuture<Map<Integer, BrokerArchiveStatus>> reports(BrokerStatusRequest request) {
        Map<Integer, BrokerArchiveStatus> reports = new ConcurrentSkipListMap<>();
        return CompletableFuture.allOf(context.metadata().image().brokers().values().stream()
                        .filter(broker -> !broker.status().isFenced())
                        .map(broker -> brokers.apply(broker.id(), request)
                                .exceptionally(silent -> BrokerArchiveStatus.getDefaultInstance())
                                .thenAccept(report -> reports.put(broker.id(), report)))
                        .toArray(CompletableFuture[]::new))
                .thenApply(all -> reports);
    }
}

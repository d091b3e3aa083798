package io.flotilla.archive.backup;

import io.flotilla.archive.context.Waits;
import io.flotilla.archive.format.Points;
import io.flotilla.archive.v1.CaptureReport;
import io.flotilla.archive.v1.CaptureRequest;
import io.flotilla.archive.v1.PartitionPoint;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.PartitionAssignment;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.raft.PeerId;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** Collects the reports of all brokers for one round. Threading: confined to the coordinator's thread. */
final class CaptureCalls {
    /** A broker that has uploaded nothing for this long is left out of the point. */
    private static final Duration STALL_MAX = Duration.ofMinutes(5);

    private final BiFunction<Integer, CaptureRequest, CompletableFuture<CaptureReport>> brokers;
    private final Map<Integer, CompletableFuture<CaptureReport>> calls = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private final long round;

    /** Sends the requests. */
    CaptureCalls(
            BiFunction<Integer, CaptureRequest, CompletableFuture<CaptureReport>> brokers,
            MetadataImage image,
            Map<PartitionId, PartitionPoint> previous,
            Repacking repacking) {
        this.brokers = brokers;
        this.round = image.archive().round();
        Map<Integer, CaptureRequest.Builder> requests = new HashMap<>();
        for (Topic topic : image.topics().values()) {
            for (PartitionAssignment assignment :
                    PointAssembly.captures(image, topic) ? topic.partitions() : List.<PartitionAssignment>of()) {
                PartitionId id = topic.partitionId(assignment.partition());
                assignment.holders().stream().map(PeerId::nodeId).distinct().forEach(broker -> {
                    CaptureRequest.Builder request =
                            requests.computeIfAbsent(broker, first -> CaptureRequest.newBuilder());
                    if (repacking.partitions().contains(id)) {
                        request.addRepacked(request.getPartitionsCount());
                    }
                    request.addPartitions(previous.getOrDefault(id, Points.uncaptured(id)));
                });
            }
        }
        requests.keySet().retainAll(image.brokers().keySet());
        requests.forEach((broker, request) -> calls.put(
                broker,
                brokers.apply(
                        broker,
                        request.setArchive(image.archive().id())
                                .setRound(round)
                                .addAllVacatedPacks(repacking.packs())
                                .build())));
    }

    /** Waits for the brokers that respond. */
    List<CaptureReport> await(BooleanSupplier stillLeading) throws InterruptedIOException {
        List<CaptureReport> reports = new ArrayList<>();
        for (Map.Entry<Integer, CompletableFuture<CaptureReport>> call : calls.entrySet()) {
            try {
                CaptureReport report = await(call.getKey(), Waits.resultOf(call.getValue()), stillLeading);
                reports.add(report);
                if (!report.getProblem().isEmpty()) {
                    problems.add(0, "broker " + call.getKey() + ": " + report.getProblem());
                }
            } catch (LogException silent) {
                problems.add("broker " + call.getKey() + " has not reported (" + silent.getMessage() + ")");
            }
        }
        return reports;
    }

    private CaptureReport await(int broker, CaptureReport first, BooleanSupplier stillLeading)
            throws InterruptedIOException {
        CaptureRequest poll =
                CaptureRequest.newBuilder().setRound(round).setPoll(true).build();
        CaptureReport report = first;
        long progressNanos = System.nanoTime();
        while (report.getRunning()) {
            if (System.nanoTime() - progressNanos > STALL_MAX.toNanos() || !stillLeading.getAsBoolean()) {
                throw new Refused(ErrorCode.TIMEOUT, "its upload has not ended; check its access to the store");
            }
            CaptureReport next = Waits.resultOf(brokers.apply(broker, poll));
            progressNanos = next.getUploadedBytes() > report.getUploadedBytes() ? System.nanoTime() : progressNanos;
            report = next;
        }
        return report;
    }

    /** Returns why a broker has reported less than it should have, if one has. */
    Optional<String> problem() {
        return problems.stream().findFirst();
    }
}

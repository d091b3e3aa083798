package io.flotilla.archive.backup;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.archive.context.ArchiveContext;
import io.flotilla.archive.v1.CaptureReport;
import io.flotilla.archive.v1.CaptureRequest;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.PartitionId;
import io.flotilla.raftlog.partition.replica.ArchivableReplica;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Serves the coordinator's requests on a broker. A round can take longer than a call may, so the coordinator polls.
 *
 * <p>Threading: thread-safe; a new round interrupts the previous one.
 */
public final class BrokerCaptures {
    private static final Duration POLL_MAX = Duration.ofSeconds(2);

    private final ArchiveContext context;
    private final Function<PartitionId, Optional<ArchivableReplica>> replicas;
    private final ThreadPoolExecutor thread;
    private final Executor requests;
    private final CaptureCache cache;

    @GuardedBy("this")
    private long round;

    @GuardedBy("this")
    private CompletableFuture<CaptureReport> report = new CompletableFuture<>();

    @GuardedBy("this")
    private Future<?> running = CompletableFuture.completedFuture(null);

    /**
     * @param thread has one thread, which blocks on the store
     * @param requests runs short tasks
     */
    public BrokerCaptures(
            ArchiveContext context,
            Function<PartitionId, Optional<ArchivableReplica>> replicas,
            ThreadPoolExecutor thread,
            Executor requests) {
        this.context = context;
        this.replicas = replicas;
        this.thread = thread;
        this.requests = requests;
        this.cache = new CaptureCache(context.objects());
    }

    public synchronized CompletableFuture<CaptureReport> handle(CaptureRequest request) {
        if (request.getRound() > round && !request.getPoll()) {
            start(request);
        }
        if (request.getRound() != round) {
            throw new Refused(
                    ErrorCode.CONFLICT,
                    "this broker is in round " + round + " of the backup, not " + request.getRound());
        }
        CaptureReport unfinished = CaptureReport.newBuilder()
                .setRunning(true)
                .setUploadedBytes(context.uploadThrottle().bytes())
                .build();
        return report.copy().completeOnTimeout(unfinished, POLL_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    @GuardedBy("this")
    private void start(CaptureRequest request) {
        running.cancel(true);
        if (running instanceof Runnable queued) {
            thread.remove(queued); // the thread may hang on a directory for good
        }
        round = request.getRound();
        BrokerRound started = new BrokerRound(context, request, replicas, cache, requests);
        CompletableFuture<CaptureReport> result = new CompletableFuture<>();
        report = result;
        running = thread.submit(() -> {
            try {
                result.complete(started.run());
            } catch (RuntimeException | Error bug) {
                result.completeExceptionally(bug);
            }
        });
    }
}

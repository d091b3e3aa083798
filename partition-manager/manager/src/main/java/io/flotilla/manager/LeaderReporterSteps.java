package io.flotilla.manager;

import io.flotilla.metadata.LeaderReport;
import io.flotilla.metadata.MetadataCommand.ReportLeaders;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.protocol.error.LogException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports new leaderships to the metadata. One command is in flight at a time, and a report is repeated until the image
 * shows it or the leadership is lost. An unknown outcome is harmless, since reports are idempotent.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time.
 */
final class LeaderReporterSteps {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderReporterSteps.class);

    private final ClusterMetadata metadata;
    private final LocalReplicas replicas;
    private final int brokerId;
    private final LeaderReporterSettings settings;
    private final ChangeTracker tracker = new ChangeTracker();

    private @Nullable CompletableFuture<Outcome> inFlight;
    private int failures;
    private long versionAwaited;
    private long nextPassMillis = Long.MIN_VALUE;
    private long backoffUntilMillis = Long.MIN_VALUE;

    LeaderReporterSteps(
            ClusterMetadata metadata, LocalReplicas replicas, int brokerId, LeaderReporterSettings settings) {
        this.metadata = metadata;
        this.replicas = replicas;
        this.brokerId = brokerId;
        this.settings = settings;
    }

    /**
     * @param nowMillis from a monotonic clock
     * @param onComplete called on any thread when a command has completed
     * @return milliseconds until the next step
     */
    long step(long nowMillis, Runnable onComplete) {
        CompletableFuture<Outcome> sent = inFlight;
        if (sent != null) {
            if (!sent.isDone()) {
                return settings.interval().toMillis();
            }
            inFlight = null;
            handleOutcome(sent, nowMillis);
        }
        MetadataImage image = metadata.image();
        boolean awaitsImage = image.version() < versionAwaited;
        if (nowMillis < backoffUntilMillis && (failures > 0 || awaitsImage)) {
            return Math.min(backoffUntilMillis - nowMillis, settings.interval().toMillis());
        }
        if (nowMillis < nextPassMillis || !tracker.needsPass(image, replicas.changes())) {
            return settings.interval().toMillis();
        }
        List<LeaderReport> reports = PendingLeaderReports.of(image, brokerId, replicas, settings.reportsMax());
        tracker.passed(reports.isEmpty());
        if (reports.size() < settings.reportsMax()) {
            nextPassMillis = nowMillis + StepLoop.debounceMillis(image.partitionCount());
        }
        if (!reports.isEmpty()) {
            send(new ReportLeaders(reports), onComplete);
        }
        return settings.interval().toMillis();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the next step checks inFlight
    private void send(ReportLeaders command, Runnable onComplete) {
        CompletableFuture<Outcome> sent = metadata.submit(command);
        inFlight = sent;
        sent.whenComplete((outcome, failure) -> onComplete.run());
    }

    private void handleOutcome(CompletableFuture<Outcome> sent, long nowMillis) {
        try {
            Outcome outcome = sent.join();
            int changed = outcome.resultAs(Result.LeadersReported.class).changed();
            failures = 0;
            versionAwaited = outcome instanceof Outcome.Accepted accepted ? accepted.version() : 0;
            backoffUntilMillis = nowMillis + settings.resendTimeout().toMillis();
            LOG.debug("reported leaderships changed={} version={}", changed, versionAwaited);
        } catch (CompletionException | LogException failed) {
            failures++;
            backoffUntilMillis = nowMillis + settings.backoff().pauseMillis(failures);
            if (failures == 1) {
                Throwable cause = failed instanceof CompletionException ? failed.getCause() : failed;
                LOG.info("could not report leaderships, so clients must query the replicas: {}", String.valueOf(cause));
            }
        }
    }
}

package io.flotilla.manager.controller;

import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.DeletedTopic;
import io.flotilla.metadata.MetadataCommand.PurgeTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.protocol.error.LogException;
import io.flotilla.raftlog.clock.SteadyClock;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges deleted topics whose grace period has ended, the most overdue first, with one command in flight at a time. An
 * unknown outcome is harmless, since purging is idempotent.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time.
 */
final class TopicPurgerSteps {
    private static final Logger LOG = LoggerFactory.getLogger(TopicPurgerSteps.class);

    private final ClusterMetadata metadata;
    private final BooleanSupplier isResponsible;
    private final TopicPurgerSettings settings;
    private final SteadyClock clock;
    private @Nullable CompletableFuture<Outcome> inFlight;
    private int failures;
    private long backoffUntilMillis = Long.MIN_VALUE;

    /**
     * @param isResponsible whether this broker should purge now; if two do, they waste commands but do no harm
     * @param clock the cluster time, by which grace periods end
     */
    TopicPurgerSteps(
            ClusterMetadata metadata, BooleanSupplier isResponsible, TopicPurgerSettings settings, SteadyClock clock) {
        this.metadata = metadata;
        this.isResponsible = isResponsible;
        this.settings = settings;
        this.clock = clock;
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
        if (!isResponsible.getAsBoolean()) {
            return settings.interval().toMillis();
        }
        if (nowMillis < backoffUntilMillis) {
            return Math.min(backoffUntilMillis - nowMillis, settings.interval().toMillis());
        }
        Optional<DeletedTopic> next = nextOf(metadata.image());
        if (next.isEmpty()) {
            return settings.interval().toMillis();
        }
        long steadyMillis = clock.millis();
        if (steadyMillis < next.get().purgeAtMillis()) {
            return Math.min(
                    next.get().purgeAtMillis() - steadyMillis,
                    settings.interval().toMillis());
        }
        send(next.get(), steadyMillis, onComplete);
        return settings.interval().toMillis();
    }

    private static Optional<DeletedTopic> nextOf(MetadataImage image) {
        return image.deletedTopics().values().stream().min(Comparator.comparingLong(DeletedTopic::purgeAtMillis));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the next step checks inFlight
    private void send(DeletedTopic topic, long steadyMillis, Runnable onComplete) {
        LOG.info(
                "purging topic name={} id={}",
                topic.topic().name(),
                topic.topic().idText());
        CompletableFuture<Outcome> sent =
                metadata.submit(new PurgeTopic(topic.topic().id(), steadyMillis));
        inFlight = sent;
        sent.whenComplete((outcome, failure) -> onComplete.run());
    }

    private void handleOutcome(CompletableFuture<Outcome> sent, long nowMillis) {
        try {
            sent.join().resultAs(Result.TopicPurged.class);
            failures = 0;
        } catch (CompletionException | LogException failed) {
            failures++;
            backoffUntilMillis = nowMillis + settings.backoff().pauseMillis(failures);
            Throwable cause = failed instanceof CompletionException ? failed.getCause() : failed;
            LOG.info("could not purge a deleted topic, trying again: {}", String.valueOf(cause));
        }
    }
}

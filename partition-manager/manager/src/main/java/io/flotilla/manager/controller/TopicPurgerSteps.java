package io.flotilla.manager.controller;

import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.BrokerRegistration;
import io.flotilla.metadata.DeletedTopic;
import io.flotilla.metadata.MetadataCommand.PurgeTopic;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.Result;
import io.flotilla.metadata.Topic;
import io.flotilla.protocol.error.LogException;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.feature.Feature;
import io.flotilla.raftlog.raft.PeerId;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges deleted topics whose grace period has ended, the most overdue first, with one command in flight at a time. An
 * unknown outcome is harmless, since purging is idempotent. Those that have a replica on a full disk are purged earlier.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time.
 */
final class TopicPurgerSteps {
    private static final Logger LOG = LoggerFactory.getLogger(TopicPurgerSteps.class);

    /**
     * The time for a broker to delete a topic's files and report its free space. It halves with each further topic, so that thousands of
     * small ones do not keep the disk full.
     */
    private static final long EARLY_PURGE_PAUSE_MILLIS = 4_000;

    private final ClusterMetadata metadata;
    private final BooleanSupplier isResponsible;
    private final TopicPurgerSettings settings;
    private final SteadyClock clock;
    private @Nullable CompletableFuture<Outcome> inFlight;
    private int failures;
    private long backoffUntilMillis = Long.MIN_VALUE;
    private long earlyPauseMillis = EARLY_PURGE_PAUSE_MILLIS;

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
            earlyPauseMillis = EARLY_PURGE_PAUSE_MILLIS;
            return settings.interval().toMillis();
        }
        long steadyMillis = clock.millis();
        if (steadyMillis < next.get().purgeAtMillis()) {
            purgeFromFullDisk(nowMillis, onComplete);
            return Math.min(
                    next.get().purgeAtMillis() - steadyMillis,
                    settings.interval().toMillis());
        }
        Topic due = next.get().topic();
        LOG.info("purging topic name={} id={}", due.name(), due.idText());
        send(new PurgeTopic(due.id(), steadyMillis), onComplete);
        return settings.interval().toMillis();
    }

    private static Optional<DeletedTopic> nextOf(MetadataImage image) {
        return image.deletedTopics().values().stream().min(Comparator.comparingLong(DeletedTopic::purgeAtMillis));
    }

    private void purgeFromFullDisk(long nowMillis, Runnable onComplete) {
        Optional<Topic> inTheWay = nextOnFullDisk(metadata.image());
        if (inTheWay.isEmpty() || !metadata.image().supports(Feature.EARLY_PURGE)) {
            earlyPauseMillis = EARLY_PURGE_PAUSE_MILLIS;
            return;
        }
        LOG.warn(
                "purging a deleted topic before the end of its grace period, because a disk is full name={} id={}",
                inTheWay.get().name(),
                inTheWay.get().idText());
        backoffUntilMillis = nowMillis + earlyPauseMillis;
        earlyPauseMillis /= 2;
        send(new PurgeTopic(inTheWay.get().id(), clock.millis(), /* early= */ true), onComplete);
    }

    /** A fenced broker would not free anything, and its last report may be outdated. */
    private static Optional<Topic> nextOnFullDisk(MetadataImage image) {
        Set<PeerId> full = image.brokers().values().stream()
                .filter(broker -> broker.status().diskFull() && !broker.status().isFenced())
                .map(BrokerRegistration::peerId)
                .collect(Collectors.toSet());
        return image.deletedTopics().values().stream()
                .filter(deleted -> !full.isEmpty()
                        && deleted.topic().partitions().stream()
                                .anyMatch(partition -> !Collections.disjoint(full, partition.replicas())))
                .min(Comparator.comparingLong(DeletedTopic::purgeAtMillis))
                .map(DeletedTopic::topic);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the next step checks inFlight
    private void send(PurgeTopic command, Runnable onComplete) {
        CompletableFuture<Outcome> sent = metadata.submit(command);
        inFlight = sent;
        sent.whenComplete((outcome, failure) -> onComplete.run());
    }

    private void handleOutcome(CompletableFuture<Outcome> sent, long nowMillis) {
        try {
            sent.join().resultAs(Result.class);
            failures = 0;
        } catch (CompletionException | LogException failed) {
            failures++;
            backoffUntilMillis = nowMillis + settings.backoff().pauseMillis(failures);
            Throwable cause = failed instanceof CompletionException ? failed.getCause() : failed;
            LOG.info("could not purge a deleted topic, trying again: {}", String.valueOf(cause));
        }
    }
}

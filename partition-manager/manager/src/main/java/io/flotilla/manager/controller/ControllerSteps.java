package io.flotilla.manager.controller;

import io.flotilla.manager.ChangeTracker;
import io.flotilla.manager.ClusterMetadata;
import io.flotilla.metadata.MetadataCommand;
import io.flotilla.metadata.MetadataCommand.ChangeMetadataVoters;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.metadata.MetadataVoters;
import io.flotilla.metadata.Outcome;
import io.flotilla.metadata.core.VoterRules;
import io.flotilla.protocol.error.LogException;
import io.flotilla.raftlog.clock.SteadyClock;
import io.flotilla.raftlog.raft.PeerId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the controller's commands, one at a time, while this broker leads the metadata. An unknown outcome is
 * harmless: the next command is derived from the image, which shows whether the previous one was applied.
 *
 * <p>Threading: not thread-safe; the owner runs one step at a time.
 */
final class ControllerSteps {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerSteps.class);

    private final ClusterMetadata metadata;
    private final BooleanSupplier leads;
    private final Supplier<Optional<List<PeerId>>> voters;
    private final PeerId self;
    private final Supplier<Set<PeerId>> caughtUpFollowers;
    private final BrokerHeartbeatTracker brokerHeartbeatTracker;
    private final SteadyClock clock;
    private final ControllerSettings settings;
    private final ChangeTracker tracker = new ChangeTracker();

    private @Nullable CompletableFuture<Outcome> inFlight;
    private MetadataCommand proposed = new MetadataCommand.AssignTargets(List.of());
    private long versionAwaited;
    private long backoffUntilMillis = Long.MIN_VALUE;
    private boolean leading;
    private long steppedMillis;

    /**
     * @param leads whether this broker leads the metadata and has applied all earlier commits
     * @param voters the metadata's committed configuration; empty while unknown
     * @param clock stamps commands and measures how long a broker has been fenced
     */
    ControllerSteps(
            ClusterMetadata metadata,
            BooleanSupplier leads,
            Supplier<Optional<List<PeerId>>> voters,
            PeerId self,
            Supplier<Set<PeerId>> caughtUpFollowers,
            BrokerHeartbeatTracker brokerHeartbeatTracker,
            SteadyClock clock,
            ControllerSettings settings) {
        this.metadata = metadata;
        this.leads = leads;
        this.voters = voters;
        this.self = self;
        this.caughtUpFollowers = caughtUpFollowers;
        this.brokerHeartbeatTracker = brokerHeartbeatTracker;
        this.clock = clock;
        this.settings = settings;
    }

    /**
     * @param nowMillis from the clock that times heartbeats
     * @param onComplete called on any thread when a command has completed
     * @return milliseconds until the next step
     */
    long step(long nowMillis, Runnable onComplete) {
        long interval = settings.interval().toMillis();
        boolean led = leads.getAsBoolean();
        if (wasPaused(nowMillis)) {
            brokerHeartbeatTracker.reset();
        }
        if (led != leading) {
            leading = led;
            brokerHeartbeatTracker.reset();
            LOG.info(
                    "controller {} version={}",
                    led ? "begins" : "ends",
                    metadata.image().version());
        }
        CompletableFuture<Outcome> sent = inFlight;
        if (sent != null) {
            if (!sent.isDone()) {
                return interval;
            }
            inFlight = null;
            handleOutcome(sent, nowMillis);
        }
        MetadataImage image = metadata.image();
        if (!led || image.version() < versionAwaited || nowMillis < backoffUntilMillis) {
            return interval;
        }
        next(image, nowMillis).ifPresent(command -> send(command, onComplete));
        return interval;
    }

    /**
     * Returns whether this process or its machine was suspended, in which case missing heartbeats say nothing about the
     * brokers.
     */
    private boolean wasPaused(long nowMillis) {
        long lateMillis = nowMillis - steppedMillis - settings.interval().toMillis();
        steppedMillis = nowMillis;
        return lateMillis > settings.sessionTimeout().toMillis() / 2;
    }

    private Optional<? extends MetadataCommand> next(MetadataImage image, long nowMillis) {
        long now = clock.millis();
        Optional<? extends MetadataCommand> fence = brokerHeartbeatTracker.nextFenceChange(
                image, nowMillis, now, settings.sessionTimeout().toMillis());
        if (fence.isPresent()) {
            return fence;
        }
        Optional<ChangeMetadataVoters> change = voters.get().flatMap(present -> changeOf(image, present));
        if (change.isPresent() || !tracker.needsPass(image, 0)) {
            return change;
        }
        Optional<MetadataCommand> planned = ControllerPlan.next(image, settings, now);
        // The plan depends on the time only while a broker is fenced.
        tracker.passed(planned.isEmpty()
                && image.brokers().values().stream()
                        .noneMatch(broker -> broker.status().isFenced()));
        return planned;
    }

    /** Returns the command that updates the metadata's record of its own voters, if that is out of date. */
    private Optional<ChangeMetadataVoters> changeOf(MetadataImage image, List<PeerId> present) {
        Set<PeerId> responsive = new HashSet<>(caughtUpFollowers.get());
        responsive.add(self);
        MetadataVoters updated = new MetadataVoters(present, VoterRules.target(image, present, responsive));
        return updated.sameAs(image.metadataVoters())
                ? Optional.empty()
                : Optional.of(new ChangeMetadataVoters(updated));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the next step checks inFlight
    private void send(MetadataCommand command, Runnable onComplete) {
        LOG.info("controller proposes {}", command);
        proposed = command;
        CompletableFuture<Outcome> sent = metadata.submit(command);
        inFlight = sent;
        sent.whenComplete((outcome, failure) -> onComplete.run());
    }

    private void handleOutcome(CompletableFuture<Outcome> sent, long nowMillis) {
        try {
            Outcome outcome = sent.join();
            if (outcome instanceof Outcome.Accepted accepted) {
                versionAwaited = accepted.version();
            } else {
                backoffUntilMillis = nowMillis + settings.retryDelay().toMillis();
                LOG.warn("the controller's command is refused command={} outcome={}", proposed, outcome);
            }
        } catch (CompletionException | LogException failed) {
            backoffUntilMillis = nowMillis + settings.retryDelay().toMillis();
            LOG.info("the controller's command failed command={} reason={}", proposed, failed.toString());
        }
    }
}

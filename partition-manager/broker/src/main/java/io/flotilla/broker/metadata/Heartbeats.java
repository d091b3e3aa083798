package io.flotilla.broker.metadata;

import io.flotilla.broker.peer.BrokerLinks;
import io.flotilla.raftlog.background.BackgroundTask;
import io.flotilla.raftlog.raft.PeerId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Tells the leader of the metadata, again and again, that this broker is alive. What is not answered is not repeated: the
 * next sign of life comes soon.
 *
 * <p>Threading: closed by any thread.
 */
public final class Heartbeats implements AutoCloseable {
    private final ScheduledFuture<?> beating;

    private Heartbeats(ScheduledFuture<?> beating) {
        this.beating = beating;
    }

    /**
     * @param own         where this broker, while it leads the metadata itself, tells its own life and not over the network
     * @param leadersTime told the leader's steady time with each answer, in milliseconds since the epoch
     */
    public static Heartbeats start(
            BrokerMetadata metadata,
            PeerId self,
            BrokerLinks links,
            Consumer<PeerId> own,
            LongConsumer leadersTime,
            Duration interval,
            ScheduledExecutorService timer) {
        BackgroundTask beat = new BackgroundTask("telling the metadata's leader that this broker is alive", () -> {
            Optional<Integer> leader = metadata.quorum().leader();
            if (leader.isEmpty()) {
                return;
            }
            if (leader.get() == self.nodeId()) {
                own.accept(self);
            } else {
                var unused = links.heartbeat(leader.get(), metadata.image(), self, interval)
                        .thenAccept(time -> time.ifPresent(leadersTime));
            }
        });
        long millis = interval.toMillis();
        return new Heartbeats(timer.scheduleWithFixedDelay(beat, 0, millis, TimeUnit.MILLISECONDS));
    }

    @Override
    public void close() {
        beating.cancel(false);
    }
}

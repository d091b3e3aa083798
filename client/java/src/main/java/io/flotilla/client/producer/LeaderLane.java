package io.flotilla.client.producer;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.AppendLane;
import io.flotilla.client.transport.Failure;
import io.flotilla.client.transport.LeaderHint;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.v1.AppendAck;
import io.flotilla.protocol.v1.AppendOpened;
import io.flotilla.protocol.v1.GoAway;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A partition's lane to its leader. It also detects a leader that has stopped responding.
 *
 * <p>Threading: confined to the producer's sender thread.
 */
final class LeaderLane {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLane.class);

    private final TopicPartition partition;
    private final PartitionSender.Context context;
    private final Owner owner;
    private @Nullable AppendLane lane;
    private boolean opened;
    private long generation;
    private int inFlight;

    /** Since when the lane has been waiting for a response. */
    private long waitingSinceNanos;

    private long leaderCheckedNanos;

    /** Receives the events of the current lane on the sender thread. Events of closed lanes are dropped. */
    interface Owner {
        void opened(AppendOpened opened);

        void acknowledged(AppendAck ack);

        void rejected(long correlationId, Failure failure, BrokerAddress broker);

        /** The lane has ended or is unresponsive, and must be closed. */
        void lost(BrokerAddress broker, Failure failure);

        /** Called after each of the other methods. */
        void afterEvent();
    }

    LeaderLane(TopicPartition partition, PartitionSender.Context context, Owner owner) {
        this.partition = partition;
        this.context = context;
        this.owner = owner;
    }

    boolean isClosed() {
        return lane == null;
    }

    /**
     * Opens a lane asynchronously.
     *
     * @throws io.flotilla.protocol.error.LogException BROKER_NOT_AVAILABLE if the client is closed
     */
    void open(BrokerAddress leader, String topicId) {
        long current = ++generation;
        lane = context.streams().open(leader, partition, topicId, new Events(current, leader));
        waitingSinceNanos =
                System.nanoTime(); // after opening, so that a new stream's creation does not count as a response
        leaderCheckedNanos = waitingSinceNanos;
    }

    /** Returns whether a batch may be sent now. If not, a later event of the lane triggers another check. */
    boolean canSend(int batchBytes) {
        return lane != null && opened && lane.hasCapacityFor(batchBytes);
    }

    void send(long correlationId, ByteBuffer batch, long nowNanos) {
        if (lane == null) {
            throw new IllegalStateException("the lane was closed");
        }
        if (inFlight++ == 0) {
            waitingSinceNanos = nowNanos;
        }
        lane.send(correlationId, batch);
    }

    void close() {
        if (lane != null) {
            lane.close();
            lane = null;
            opened = false;
            inFlight = 0;
            generation++;
        }
    }

    boolean awaitsResponse() {
        return lane != null && (!opened || inFlight > 0);
    }

    /**
     * Abandons a leader that stopped responding without closing its connection, as soon as other brokers name a new
     * one.
     */
    void checkLeader(long now) {
        AppendLane watched = lane;
        if (watched == null || !awaitsResponse()) {
            return;
        }
        BrokerAddress broker = watched.broker();
        if (now - waitingSinceNanos >= context.client().attemptTimeout().toNanos()) {
            LOG.info("leader did not respond partition={} broker={}", partition, broker);
            if (!watched.brokerRespondedSince(waitingSinceNanos)) {
                context.streams().abort(broker);
            }
            owner.lost(broker, Failure.of(ErrorCode.TIMEOUT, "broker " + broker + " did not respond"));
            return;
        }
        long checkEvery = context.client().leaderCheckInterval().toNanos();
        if (now - waitingSinceNanos < checkEvery || now - leaderCheckedNanos < checkEvery) {
            return;
        }
        leaderCheckedNanos = now;
        context.loop().after(context.metadata().refresh(partition.topic()), (topic, thrown) -> {
            Optional<BrokerAddress> leader = context.metadata().leader(partition);
            if (lane == watched
                    && awaitsResponse()
                    && leader.isPresent()
                    && !leader.get().equals(broker)) {
                LOG.info("leader moved partition={} from={} to={}", partition, broker, leader.get());
                owner.lost(broker, movedTo(leader.get()));
                owner.afterEvent();
            }
        });
    }

    private Failure movedTo(BrokerAddress leader) {
        return new Failure(
                new Refused(ErrorCode.NOT_LEADER, "the leader is " + leader + " now"),
                Optional.of(new LeaderHint(partition, -1, Optional.of(leader))));
    }

    /** Passes the broker's responses from network threads to the sender thread. */
    private final class Events implements AppendLane.Listener {
        private final long current;
        private final BrokerAddress broker;

        Events(long current, BrokerAddress broker) {
            this.current = current;
            this.broker = broker;
        }

        private void ifCurrent(Runnable event) {
            context.loop().execute(() -> {
                if (current == generation && lane != null) {
                    waitingSinceNanos = System.nanoTime();
                    event.run();
                    owner.afterEvent();
                }
            });
        }

        @Override
        public void opened(AppendOpened response) {
            ifCurrent(() -> {
                opened = true;
                LOG.debug("append lane opened partition={} broker={}", partition, broker);
                owner.opened(response);
            });
        }

        @Override
        public void acknowledged(AppendAck ack) {
            ifCurrent(() -> {
                inFlight--;
                owner.acknowledged(ack);
            });
        }

        @Override
        public void rejected(long correlationId, Failure failure) {
            ifCurrent(() -> {
                inFlight--;
                owner.rejected(correlationId, failure, broker);
            });
        }

        @Override
        public void goAway(GoAway goAway) {
            ifCurrent(() -> {
                LOG.debug("received GoAway partition={} broker={} reason={}", partition, broker, goAway.getReason());
                owner.lost(broker, Failure.of(ErrorCode.NOT_LEADER, goAway.getMessage()));
            });
        }

        @Override
        public void closed(Failure failure) {
            ifCurrent(() -> {
                LOG.debug(
                        "append lane lost partition={} cause={}",
                        partition,
                        failure.cause().getMessage());
                owner.lost(broker, failure);
            });
        }
    }
}

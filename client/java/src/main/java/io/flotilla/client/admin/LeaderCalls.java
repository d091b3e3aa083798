package io.flotilla.client.admin;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.metadata.MetadataCache;
import io.flotilla.client.metadata.TopicMetadata;
import io.flotilla.client.transport.BrokerCalls;
import io.flotilla.client.transport.EventLoop;
import io.flotilla.client.transport.Failure;
import io.flotilla.client.transport.LoopFuture;
import io.flotilla.client.transport.RetrySchedule;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes unary calls to a partition's leader, with retries. The calls must be idempotent.
 *
 * <p>Threading: thread-safe; futures complete on the client's event loop.
 */
public final class LeaderCalls {
    private final ClientSettings settings;
    private final BrokerCalls calls;
    private final MetadataCache metadata;
    private final EventLoop loop;

    public LeaderCalls(ClientSettings settings, BrokerCalls calls, MetadataCache metadata, EventLoop loop) {
        this.settings = settings;
        this.calls = calls;
        this.metadata = metadata;
        this.loop = loop;
    }

    /**
     * Fails with the first non-retriable error, or with TIMEOUT. All attempts are for the topic that has the name now;
     * a topic that is recreated in the meantime is not affected.
     *
     * @param request builds the request for the partition, which carries the topic id
     */
    public <Q, R> CompletableFuture<R> call(
            TopicPartition partition,
            MethodDescriptor<Q, R> method,
            Function<io.flotilla.protocol.v1.TopicPartition, Q> request,
            Duration timeout) {
        CompletableFuture<R> result = new LoopFuture<>(loop);
        new Call<>(partition, method, request, timeout.toNanos(), result).attempt();
        return result;
    }

    /** Like {@link #call}, for frequent calls: the first attempt relies on the cached metadata, which saves a round trip. */
    public <Q, R> CompletableFuture<R> callCached(
            TopicPartition partition,
            MethodDescriptor<Q, R> method,
            Function<io.flotilla.protocol.v1.TopicPartition, Q> request,
            Duration timeout) {
        CompletableFuture<R> result = new LoopFuture<>(loop);
        new Call<>(partition, method, request, timeout.toNanos(), result).attemptCached();
        return result;
    }

    /** One call with its retries. Its steps run one after another, so it needs no lock. */
    private final class Call<Q, R> {
        private final TopicPartition partition;
        private final MethodDescriptor<Q, R> method;
        private final Function<io.flotilla.protocol.v1.TopicPartition, Q> request;
        private final long timeoutNanos;
        private final CompletableFuture<R> result;
        private final long startNanos = System.nanoTime();
        private final RetrySchedule backoff = RetrySchedule.of(settings);
        private @Nullable String topicId;
        private boolean idIsCached;
        private @Nullable LogException last;

        Call(
                TopicPartition partition,
                MethodDescriptor<Q, R> method,
                Function<io.flotilla.protocol.v1.TopicPartition, Q> request,
                long timeoutNanos,
                CompletableFuture<R> result) {
            this.partition = partition;
            this.method = method;
            this.request = request;
            this.timeoutNanos = timeoutNanos;
            this.result = result;
        }

        void attemptCached() {
            Optional<TopicMetadata> cached =
                    metadata.topic(partition.topic()).filter(view -> partition.partition() < view.partitionCount());
            Optional<BrokerAddress> leader = cached.flatMap(view -> metadata.leader(partition));
            if (leader.isEmpty() || loop.isClosed()) {
                attempt();
                return;
            }
            topicId = cached.orElseThrow().topicId();
            idIsCached = true;
            send(leader.get());
        }

        void attempt() {
            if (remaining().isZero() || loop.isClosed()) {
                result.completeExceptionally(expired());
                return;
            }
            boolean stale = metadata.topic(partition.topic()).isPresent()
                    && (topicId == null || metadata.leader(partition).isEmpty());
            CompletableFuture<TopicMetadata> topic =
                    stale ? metadata.refresh(partition.topic()) : metadata.lookUp(partition.topic(), remaining());
            loop.after(topic, (view, thrown) -> {
                if (thrown instanceof LogException failure && !failure.code().retriable()) {
                    result.completeExceptionally(failure);
                } else if (view != null && partition.partition() >= view.partitionCount()) {
                    result.completeExceptionally(new Refused(
                            ErrorCode.UNKNOWN_PARTITION,
                            "topic " + view.name() + " has partitions 0 to " + (view.partitionCount() - 1) + ", not "
                                    + partition.partition()));
                } else if (view != null && topicId != null && !topicId.equals(view.topicId())) {
                    result.completeExceptionally(new Refused(
                            ErrorCode.UNKNOWN_TOPIC,
                            "topic " + view.name()
                                    + " was deleted and recreated meanwhile; the new one was not touched"));
                } else {
                    topicId = view == null ? topicId : view.topicId();
                    metadata.leader(partition)
                            .filter(leader -> topicId != null)
                            .ifPresentOrElse(this::send, () -> backOff(false));
                }
            });
        }

        private void send(BrokerAddress leader) {
            long timeout =
                    Math.min(remaining().toNanos(), settings.attemptTimeout().toNanos());
            Q named = request.apply(WirePartition.toProto(partition, topicId == null ? "" : topicId));
            loop.after(calls.call(leader, method, named, Duration.ofNanos(timeout)), (response, thrown) -> {
                if (thrown == null) {
                    result.complete(Objects.requireNonNull(response));
                    return;
                }
                Failure failure = BrokerCalls.failureOf(thrown, leader);
                metadata.leaderFailed(partition, leader, failure);
                last = failure.cause();
                if (idIsCached && failure.code() == ErrorCode.UNKNOWN_TOPIC) {
                    topicId =
                            null; // nothing has happened, so the call begins again with the topic that has the name now
                }
                idIsCached = false;
                // If the leader does not know the topic, the next metadata lookup decides whether it exists.
                boolean decidedElsewhere = failure.code() == ErrorCode.UNKNOWN_TOPIC
                        && System.nanoTime() - startNanos
                                < settings.topicGrace().toNanos();
                if (failure.code().retriable() || decidedElsewhere) {
                    Optional<BrokerAddress> other = failure.leaderOtherThan(leader);
                    backOff(other.isPresent());
                } else {
                    result.completeExceptionally(failure.cause());
                }
            });
        }

        private void backOff(boolean hasLeaderHint) {
            loop.schedule(
                    this::attempt,
                    Math.min(backoff.nextDelayNanos(hasLeaderHint), remaining().toNanos()));
        }

        private Duration remaining() {
            return Duration.ofNanos(Math.max(0, timeoutNanos - (System.nanoTime() - startNanos)));
        }

        private LogException expired() {
            LogException cause = last;
            return new Refused(
                    ErrorCode.TIMEOUT,
                    method.getBareMethodName() + " got no response within "
                            + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms from the leader of " + partition
                            + (cause == null ? ": none is known" : "; last: " + cause.getMessage()),
                    Map.of(),
                    cause);
        }
    }
}

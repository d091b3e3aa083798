package io.flotilla.client.metadata;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.ConsumerSettings;
import io.flotilla.client.Position;
import io.flotilla.client.TopicPartition;
import io.flotilla.client.transport.BrokerCalls;
import io.flotilla.client.transport.EventLoop;
import io.flotilla.client.transport.Failure;
import io.flotilla.client.transport.LoopFuture;
import io.flotilla.client.transport.RetrySchedule;
import io.flotilla.client.transport.WirePartition;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.v1.ConsumerServiceGrpc;
import io.flotilla.protocol.v1.ListOffsetsRequest;
import io.flotilla.protocol.v1.ListOffsetsResponse;
import io.flotilla.protocol.v1.OffsetAnswer;
import io.flotilla.protocol.v1.OffsetQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Resolves positions to offsets with ListOffsets requests to the partition leaders, with retries.
 *
 * <p>Threading: thread-safe; futures complete on the client's event loop.
 */
public final class OffsetFetcher {
    private final ClientSettings settings;
    private final BrokerCalls calls;
    private final MetadataCache metadata;
    private final EventLoop loop;
    private final boolean readUncommitted;

    public OffsetFetcher(ClientSettings settings, BrokerCalls calls, MetadataCache metadata, EventLoop loop) {
        this(settings, calls, metadata, loop, false);
    }

    private OffsetFetcher(
            ClientSettings settings,
            BrokerCalls calls,
            MetadataCache metadata,
            EventLoop loop,
            boolean readUncommitted) {
        this.readUncommitted = readUncommitted;
        this.settings = settings;
        this.calls = calls;
        this.metadata = metadata;
        this.loop = loop;
    }

    /** Returns a fetcher for which partitions end where they do for such a consumer. */
    public OffsetFetcher forConsumer(ConsumerSettings consumer) {
        return new OffsetFetcher(settings, calls, metadata, loop, consumer.readUncommitted());
    }

    /** Like {@link #locate}, without the topic ids. */
    public CompletableFuture<Map<TopicPartition, Long>> find(
            Map<TopicPartition, Position> positions, Duration timeout) {
        return locate(positions, timeout).thenApply(found -> {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            found.forEach((partition, at) -> offsets.put(partition, at.offset()));
            return offsets;
        });
    }

    /** Resolves all positions, or fails with the first non-retriable error or with TIMEOUT. */
    public CompletableFuture<Map<TopicPartition, ResolvedOffset>> locate(
            Map<TopicPartition, Position> positions, Duration timeout) {
        Search search = new Search(positions, timeout);
        search.startRound();
        return search.result;
    }

    /**
     * One partition of a request.
     *
     * @param topicId the id of the topic that has the partition's name, as far as known
     */
    private record Query(TopicPartition partition, String topicId) {}

    /** One search. Its rounds run one after another, and the responses of a round are merged under its lock. */
    private final class Search {
        private final Map<TopicPartition, Position> unresolved;
        private final Map<TopicPartition, ResolvedOffset> found = new HashMap<>();
        private final long timeoutNanos;
        private final long startNanos = System.nanoTime();
        private final RetrySchedule backoff = RetrySchedule.of(settings);
        private final CompletableFuture<Map<TopicPartition, ResolvedOffset>> result = new LoopFuture<>(loop);
        private @Nullable LogException lastFailure;
        private boolean hasLeaderHint;

        Search(Map<TopicPartition, Position> positions, Duration timeout) {
            this.unresolved = new TreeMap<>(positions);
            this.timeoutNanos = timeout.toNanos();
            positions.forEach((partition, position) -> {
                if (position instanceof Position.AtOffset at) {
                    found.put(partition, new ResolvedOffset(at.offset(), ""));
                    unresolved.remove(partition);
                } else if (position instanceof Position.AtRecord at) {
                    found.put(partition, new ResolvedOffset(at.readFrom(), ""));
                    unresolved.remove(partition);
                }
            });
        }

        private synchronized void startRound() {
            if (unresolved.isEmpty()) {
                result.complete(Map.copyOf(found));
                return;
            }
            if (remaining().isZero() || loop.isClosed()) {
                result.completeExceptionally(expired());
                return;
            }
            hasLeaderHint = false;
            List<CompletableFuture<?>> known = new ArrayList<>();
            unresolved.keySet().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .forEach(topic -> known.add(topicOf(topic)));
            whenAll(known, this::queryLeaders);
        }

        private CompletableFuture<TopicMetadata> topicOf(String topic) {
            boolean leaderless = unresolved.keySet().stream()
                    .anyMatch(partition -> partition.topic().equals(topic)
                            && metadata.leader(partition).isEmpty());
            return leaderless && metadata.topic(topic).isPresent()
                    ? metadata.refresh(topic)
                    : metadata.lookUp(topic, remaining());
        }

        private synchronized void queryLeaders() {
            Map<BrokerAddress, List<Query>> byLeader = new HashMap<>();
            for (TopicPartition partition : unresolved.keySet()) {
                TopicMetadata topic = metadata.topic(partition.topic()).orElse(null);
                if (topic == null) {
                    continue;
                }
                Optional<LogException> notFound = topic.errorFor(partition.partition());
                if (notFound.isPresent()) {
                    failed(notFound.get());
                    return;
                }
                topic.leaderOf(partition.partition())
                        .ifPresent(leader -> byLeader.computeIfAbsent(leader, first -> new ArrayList<>())
                                .add(new Query(partition, topic.topicId())));
            }
            List<CompletableFuture<?>> pending = new ArrayList<>();
            byLeader.forEach((leader, queries) -> pending.add(send(leader, queries)));
            whenAll(pending, this::endRound);
        }

        private CompletableFuture<?> send(BrokerAddress leader, List<Query> queries) {
            ListOffsetsRequest.Builder request = ListOffsetsRequest.newBuilder().setReadUncommitted(readUncommitted);
            queries.forEach(pending -> request.addQueries(queryOf(pending)));
            long timeout =
                    Math.min(remaining().toNanos(), settings.attemptTimeout().toNanos());
            return calls.call(
                            leader,
                            ConsumerServiceGrpc.getListOffsetsMethod(),
                            request.build(),
                            Duration.ofNanos(timeout))
                    .handle((response, thrown) -> {
                        if (thrown == null) {
                            onResponse(leader, queries, response);
                        } else {
                            Failure failure = BrokerCalls.failureOf(thrown, leader);
                            queries.forEach(pending -> onError(pending.partition(), leader, failure));
                        }
                        return null;
                    });
        }

        private OffsetQuery queryOf(Query pending) {
            OffsetQuery.Builder query = OffsetQuery.newBuilder()
                    .setPartition(WirePartition.toProto(pending.partition(), pending.topicId()));
            Position position = unresolved.get(pending.partition());
            if (position instanceof Position.AtTimestamp at) {
                query.setTimestampMillis(at.epochMillis());
            } else if (position instanceof Position.End) {
                query.setLatest(OffsetQuery.Latest.getDefaultInstance());
            } else {
                query.setEarliest(OffsetQuery.Earliest.getDefaultInstance());
            }
            return query.build();
        }

        private synchronized void onResponse(BrokerAddress leader, List<Query> queries, ListOffsetsResponse response) {
            for (int i = 0; i < queries.size(); i++) {
                TopicPartition partition = queries.get(i).partition();
                if (i >= response.getAnswersCount()) {
                    onError(partition, leader, Failure.of(ErrorCode.INTERNAL, leader + " omitted a result"));
                    continue;
                }
                OffsetAnswer offsetResult = response.getAnswers(i);
                if (offsetResult.hasError()) {
                    onError(partition, leader, Failure.of(offsetResult.getError(), leader));
                } else {
                    found.put(
                            partition,
                            new ResolvedOffset(
                                    offsetResult.getOffset(), queries.get(i).topicId()));
                    unresolved.remove(partition);
                }
            }
        }

        private synchronized void onError(TopicPartition partition, BrokerAddress leader, Failure failure) {
            metadata.leaderFailed(partition, leader, failure);
            hasLeaderHint |= failure.leaderOtherThan(leader).isPresent();
            // If the leader does not know the topic, the next metadata lookup decides whether it exists.
            boolean decidedElsewhere = failure.successorId().isPresent()
                    || (failure.code() == ErrorCode.UNKNOWN_TOPIC
                            && System.nanoTime() - startNanos
                                    < settings.topicGrace().toNanos());
            lastFailure = failure.cause();
            if (!failure.code().retriable() && !decidedElsewhere) {
                failed(failure.cause());
            }
        }

        private synchronized void endRound() {
            if (result.isDone() || unresolved.isEmpty()) {
                result.complete(Map.copyOf(found));
                return;
            }
            long delay =
                    Math.min(backoff.nextDelayNanos(hasLeaderHint), remaining().toNanos());
            loop.schedule(this::startRound, delay);
        }

        /** Continues when all futures are done. Only a non-retriable error ends the search. */
        private void whenAll(List<CompletableFuture<?>> futures, Runnable next) {
            loop.after(CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new)), (all, thrown) -> {
                Throwable cause = thrown != null && thrown.getCause() != null ? thrown.getCause() : thrown;
                if (cause instanceof LogException failure && !failure.code().retriable()) {
                    failed(failure);
                } else if (!result.isDone()) {
                    next.run();
                }
            });
        }

        private synchronized void failed(LogException failure) {
            result.completeExceptionally(failure);
        }

        private Duration remaining() {
            return Duration.ofNanos(Math.max(0, timeoutNanos - (System.nanoTime() - startNanos)));
        }

        private LogException expired() {
            LogException cause = lastFailure;
            return new Refused(
                    ErrorCode.TIMEOUT,
                    "no offset within " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms for " + unresolved.keySet()
                            + (cause == null ? ": no leader is known" : "; last: " + cause.getMessage()),
                    Map.of(),
                    cause);
        }
    }
}

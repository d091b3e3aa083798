package io.flotilla.client.group;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSettings;
import io.flotilla.client.transport.BrokerCalls;
import io.flotilla.client.transport.EventLoop;
import io.flotilla.client.transport.Failure;
import io.flotilla.client.transport.LoopFuture;
import io.flotilla.client.transport.RetrySchedule;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes unary calls to the coordinator of groups and transactions, with retries. The calls must be idempotent.
 *
 * <p>Threading: thread-safe; futures complete on the client's event loop.
 */
public final class CoordinatorCalls {
    private final ClientSettings settings;
    private final BrokerCalls calls;
    private final CoordinatorLocator coordinatorLocator;
    private final EventLoop loop;

    public CoordinatorCalls(
            ClientSettings settings, BrokerCalls calls, CoordinatorLocator coordinatorLocator, EventLoop loop) {
        this.settings = settings;
        this.calls = calls;
        this.coordinatorLocator = coordinatorLocator;
        this.loop = loop;
    }

    /** Returns a new future that is to be completed on the client's event loop. */
    <T extends @Nullable Object> CompletableFuture<T> promise() {
        return new LoopFuture<>(loop);
    }

    /** Returns the broker for the next call, which most likely also served the last one. */
    BrokerAddress coordinator() {
        return coordinatorLocator.broker();
    }

    /** Fails with the first non-retriable error, or with TIMEOUT. */
    public <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request, Duration timeout) {
        CompletableFuture<R> result = new LoopFuture<>(loop);
        new Call<>(method, request, timeout.toNanos(), result).attempt();
        return result;
    }

    /** One call with its retries. Its steps run one after another, so it needs no lock. */
    private final class Call<Q, R> {
        private final MethodDescriptor<Q, R> method;
        private final Q request;
        private final long timeoutNanos;
        private final CompletableFuture<R> result;
        private final long startNanos = System.nanoTime();
        private final RetrySchedule backoff = RetrySchedule.of(settings);
        private @Nullable LogException last;

        Call(MethodDescriptor<Q, R> method, Q request, long timeoutNanos, CompletableFuture<R> result) {
            this.method = method;
            this.request = request;
            this.timeoutNanos = timeoutNanos;
            this.result = result;
        }

        void attempt() {
            long left = remainingNanos();
            if (left == 0 || loop.isClosed()) {
                result.completeExceptionally(expired());
                return;
            }
            BrokerAddress broker = coordinatorLocator.broker();
            long timeout = Math.min(left, settings.attemptTimeout().toNanos());
            loop.after(calls.call(broker, method, request, Duration.ofNanos(timeout)), (response, thrown) -> {
                if (thrown == null) {
                    coordinatorLocator.confirmed(broker);
                    result.complete(Objects.requireNonNull(response));
                    return;
                }
                Failure failure = BrokerCalls.failureOf(thrown, broker);
                last = failure.cause();
                if (!coordinatorLocator.shouldRetry(broker, failure)) {
                    result.completeExceptionally(failure.cause());
                    return;
                }
                boolean named = coordinatorLocator.failed(broker, failure);
                loop.schedule(this::attempt, Math.min(backoff.nextDelayNanos(named), remainingNanos()));
            });
        }

        private long remainingNanos() {
            return Math.max(0, timeoutNanos - (System.nanoTime() - startNanos));
        }

        private LogException expired() {
            LogException cause = last;
            return new Refused(
                    ErrorCode.TIMEOUT,
                    method.getBareMethodName() + " got no response within "
                            + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms from the coordinator of groups"
                            + (cause == null ? "" : "; last: " + cause.getMessage()),
                    Map.of(),
                    cause);
        }
    }
}

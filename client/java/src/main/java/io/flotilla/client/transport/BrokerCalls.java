package io.flotilla.client.transport;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.ClientSettings;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.Refused;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes unary calls to brokers. Futures fail with a {@link LogException} or, for a call to one specific broker, with a
 * {@link FailedCall}, which also has the leader hint. They complete on network threads or on the client's event loop.
 *
 * <p>Threading: thread-safe.
 */
public final class BrokerCalls {
    private final ClientSettings settings;
    private final Channels channels;
    private final BrokerDirectory brokers;
    private final EventLoop loop;

    public BrokerCalls(ClientSettings settings, Channels channels, BrokerDirectory brokers, EventLoop loop) {
        this.settings = settings;
        this.channels = channels;
        this.brokers = brokers;
        this.loop = loop;
    }

    /** A failed attempt, with everything that the broker reported. */
    public static final class FailedCall extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Failure failure;

        FailedCall(Failure failure) {
            super(failure.cause().getMessage(), failure.cause());
            this.failure = failure;
        }

        public Failure failure() {
            return failure;
        }
    }

    /** Extracts the failure from the exception of one of this class's futures. */
    public static Failure failureOf(Throwable thrown, BrokerAddress broker) {
        Throwable cause =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        return cause instanceof FailedCall failed ? failed.failure() : Failure.of(cause, broker);
    }

    /** Returns whether this client or a broker made earlier attempts, one of which may have taken effect. */
    public static boolean wasRetried(LogException failure) {
        return failure.details().containsKey(Refused.ATTEMPTS);
    }

    public BrokerDirectory brokers() {
        return brokers;
    }

    /** Makes one attempt at one broker. */
    public <Q, R> CompletableFuture<R> call(
            BrokerAddress broker, MethodDescriptor<Q, R> method, Q request, Duration timeout) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        try {
            CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
            ClientCalls.asyncUnaryCall(
                    channels.to(broker).newCall(method, options), request, new UnaryObserver<>(broker, reply));
        } catch (RuntimeException notSent) { // the caller must be notified even if gRPC itself throws
            reply.completeExceptionally(new FailedCall(Failure.of(notSent, broker)));
        }
        return reply;
    }

    /**
     * Tries one broker after another, and backs off when all have failed, until one responds, the error is not
     * retriable, or {@code timeout} expires.
     */
    public <Q, R> CompletableFuture<R> callAny(MethodDescriptor<Q, R> method, Q request, Duration timeout) {
        return callAny(method, request, timeout, settings.attemptTimeout());
    }

    /** As above, for a method that takes longer than the usual attempt. */
    public <Q, R> CompletableFuture<R> callAny(
            MethodDescriptor<Q, R> method, Q request, Duration timeout, Duration attemptTimeout) {
        CompletableFuture<R> reply = new LoopFuture<>(loop);
        new RetryingCall<>(method, request, System.nanoTime() + timeout.toNanos(), attemptTimeout, reply).startRound();
        return reply;
    }

    /** One call that is retried across the brokers. Its steps run one after another, so it needs no lock. */
    private final class RetryingCall<Q, R> {
        private final MethodDescriptor<Q, R> method;
        private final Q request;
        private final long deadlineNanos;
        private final Duration attemptTimeout;
        private final CompletableFuture<R> reply;
        private final RetrySchedule backoff = RetrySchedule.of(settings);
        private @Nullable Failure last;
        private int attempts;

        /** A certificate error in this round. It fails the call unless another broker was reached. */
        private @Nullable Failure untrusted;

        private boolean reached;

        RetryingCall(
                MethodDescriptor<Q, R> method,
                Q request,
                long deadlineNanos,
                Duration attemptTimeout,
                CompletableFuture<R> reply) {
            this.method = method;
            this.request = request;
            this.deadlineNanos = deadlineNanos;
            this.attemptTimeout = attemptTimeout;
            this.reply = reply;
        }

        void startRound() {
            untrusted = null;
            reached = false;
            attempt(brokers.candidates(), 0);
        }

        private void attempt(List<BrokerAddress> candidates, int next) {
            long remaining = deadlineNanos - System.nanoTime();
            if (remaining <= 0 || loop.isClosed()) {
                reply.completeExceptionally(expired());
                return;
            }
            if (next == candidates.size()) {
                endRound(remaining);
                return;
            }
            BrokerAddress broker = candidates.get(next);
            Duration timeout = Duration.ofNanos(Math.min(remaining, attemptTimeout.toNanos()));
            attempts++;
            loop.after(call(broker, method, request, timeout), (result, thrown) -> {
                if (thrown == null) {
                    reply.complete(Objects.requireNonNull(result));
                    return;
                }
                Failure failure = failureOf(thrown, broker);
                // An attempt that the call's deadline cut short is less informative than the previous failure.
                last = last == null || failure.code() != ErrorCode.TIMEOUT ? failure : last;
                if (failure.isCertificateError()) {
                    untrusted = failure;
                    attempts--; // nothing was sent
                    brokers.failed(broker);
                    attempt(candidates, next + 1);
                } else if (failure.code().retriable()) {
                    reached |= failure.code() != ErrorCode.BROKER_NOT_AVAILABLE && failure.code() != ErrorCode.TIMEOUT;
                    brokers.failed(broker);
                    attempt(candidates, next + 1);
                } else {
                    reply.completeExceptionally(withAttempts(failure.cause()));
                }
            });
        }

        private void endRound(long remainingNanos) {
            Failure certificateError = untrusted;
            if (certificateError != null && !reached) {
                reply.completeExceptionally(certificateError.cause());
                return;
            }
            long delay = Math.min(remainingNanos, backoff.nextDelayNanos(false));
            loop.schedule(this::startRound, delay);
        }

        private LogException expired() {
            Failure cause = last;
            return new Refused(
                    ErrorCode.TIMEOUT,
                    name()
                            + (loop.isClosed()
                                    ? " was cut off by closing the client after "
                                    : " got no response in time after ")
                            + attempts + " attempts at " + brokers.candidates()
                            + (cause == null ? "" : "; last: " + cause.cause().getMessage()),
                    Map.of(Refused.ATTEMPTS, Integer.toString(attempts)),
                    cause == null ? null : cause.cause());
        }

        /** Lets the caller see whether an earlier attempt may have had an effect. */
        private LogException withAttempts(LogException cause) {
            if (attempts == 1 || !(cause instanceof Refused)) {
                return cause;
            }
            Map<String, String> details = new HashMap<>(cause.details());
            details.put(Refused.ATTEMPTS, Integer.toString(attempts));
            return new Refused(cause.code(), String.valueOf(cause.getMessage()), details, cause);
        }

        private String name() {
            return String.valueOf(method.getBareMethodName());
        }
    }

    /** Completes a future with a unary call's response. */
    private final class UnaryObserver<R> implements StreamObserver<R> {
        private final BrokerAddress broker;
        private final CompletableFuture<R> future;

        UnaryObserver(BrokerAddress broker, CompletableFuture<R> future) {
            this.broker = broker;
            this.future = future;
        }

        @Override
        public void onNext(R value) {
            future.complete(value);
        }

        @Override
        public void onError(Throwable thrown) {
            future.completeExceptionally(new FailedCall(brokers.classify(broker, Failure.of(thrown, broker))));
        }

        @Override
        public void onCompleted() {
            future.completeExceptionally(new FailedCall(Failure.of(
                    ErrorCode.BROKER_NOT_AVAILABLE, "broker " + broker + " ended a call without a response")));
        }
    }
}

package io.flotilla.broker.grpc.wire;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import io.flotilla.broker.replica.PartitionName;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import io.flotilla.protocol.error.NotLeader;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.v1.BrokerEndpoint;
import io.flotilla.protocol.v1.TopicPartition;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts failures to {@code google.rpc.Status}, always with an {@code ErrorInfo} and with any leader or retry hint. A failure
 * that is not a {@link LogException} is a bug; it is logged here and reported as INTERNAL.
 */
public final class ErrorResponses {
    /** {@code ErrorInfo.domain} of every error. */
    public static final String DOMAIN = "flotilla";

    /** Messages are truncated to this many characters, because they travel in headers, which clients limit to 8 KiB. */
    private static final int MESSAGE_CHARS_MAX = 1_500;

    private static final Logger LOG = LoggerFactory.getLogger(ErrorResponses.class);

    private final IntFunction<Optional<BrokerEndpoint>> endpoints;
    private final Consumer<ErrorCode> onError;

    /**
     * @param endpoints returns a broker's address, if it is known
     * @param onError called for each error that is reported; must be quick
     */
    public ErrorResponses(IntFunction<Optional<BrokerEndpoint>> endpoints, Consumer<ErrorCode> onError) {
        this.endpoints = endpoints;
        this.onError = onError;
    }

    /** Returns the exception that ends a call. */
    public StatusRuntimeException exception(Throwable failure, @Nullable PartitionName partition) {
        return StatusProto.toStatusRuntimeException(status(failure, partition));
    }

    /** Ends a call before it has reached its method. */
    public void close(ServerCall<?, ?> call, Throwable failure) {
        StatusRuntimeException refusal = exception(failure, null);
        Metadata trailers = refusal.getTrailers();
        call.close(refusal.getStatus(), trailers == null ? new Metadata() : trailers);
    }

    /** Returns a status to embed in a message of a stream that continues. */
    public com.google.rpc.Status status(Throwable failure, @Nullable PartitionName partition) {
        LogException known = asLogException(failure);
        onError.accept(known.code());
        com.google.rpc.Status.Builder status = com.google.rpc.Status.newBuilder()
                .setCode(GrpcCodes.of(known.code()).value())
                .setMessage(truncate(String.valueOf(known.getMessage())))
                .addDetails(Any.pack(ErrorInfo.newBuilder()
                        .setReason("ERROR_REASON_" + known.code())
                        .setDomain(DOMAIN)
                        .putAllMetadata(known.details())
                        .build()));
        if (known instanceof NotLeader notLeader) {
            status.addDetails(Any.pack(detail(notLeader, partition)));
        }
        retryAfter(known)
                .ifPresent(pause -> status.addDetails(Any.pack(RetryInfo.newBuilder()
                        .setRetryDelay(WireTimes.duration(pause))
                        .build())));
        return status.build();
    }

    /** Unwraps a failure from a future; a bug becomes INTERNAL. */
    private static LogException asLogException(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof LogException known) {
            return known;
        }
        LOG.error("a request failed with an internal error", cause);
        return new Refused(ErrorCode.INTERNAL, "internal error: " + cause + "; the broker's log has the cause");
    }

    private io.flotilla.protocol.v1.NotLeader detail(NotLeader failure, @Nullable PartitionName partition) {
        io.flotilla.protocol.v1.NotLeader.Builder detail =
                io.flotilla.protocol.v1.NotLeader.newBuilder().setLeaderEpoch(failure.leaderEpoch());
        if (partition != null) {
            detail.setPartition(
                    TopicPartition.newBuilder().setTopic(partition.topic()).setPartition(partition.partition()));
        }
        failure.leaderBrokerId().flatMap(endpoints::apply).ifPresent(detail::setLeader);
        return detail.build();
    }

    /** Returns the address of the leader that a failure names. */
    public Optional<BrokerEndpoint> leaderOf(Throwable failure) {
        return asLogException(failure) instanceof NotLeader notLeader
                ? notLeader.leaderBrokerId().flatMap(endpoints::apply)
                : Optional.empty();
    }

    public static boolean isNotLeader(Throwable failure) {
        return failure instanceof NotLeader
                || (failure instanceof CompletionException && failure.getCause() instanceof NotLeader);
    }

    /** Returns the backoff after which a retry is likely to succeed; empty if waiting does not help. */
    private static Optional<Duration> retryAfter(LogException failure) {
        return switch (failure.code()) {
            case LEADER_NOT_READY -> Optional.of(Duration.ofMillis(50));
            case NOT_LEADER ->
                ((NotLeader) failure).leaderBrokerId().isPresent()
                        ? Optional.empty()
                        : Optional.of(Duration.ofMillis(100));
            case OVERLOADED -> Optional.of(Duration.ofMillis(100));
            case NO_QUORUM, BROKER_NOT_AVAILABLE -> Optional.of(Duration.ofMillis(500));
            default -> Optional.empty();
        };
    }

    private static String truncate(String message) {
        return message.length() <= MESSAGE_CHARS_MAX ? message : message.substring(0, MESSAGE_CHARS_MAX) + "…";
    }
}

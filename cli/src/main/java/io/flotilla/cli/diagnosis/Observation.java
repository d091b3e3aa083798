package io.flotilla.cli.diagnosis;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.LogException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * What one request to the cluster last returned.
 *
 * @param last the result of the last request that succeeded
 * @param lastAt when it arrived
 * @param failure of the most recent request
 */
public record Observation<T>(Optional<T> last, Instant lastAt, Optional<LogException> failure) {
    /** Returns the state before the first request. */
    public static <T> Observation<T> none() {
        return new Observation<>(Optional.empty(), Instant.EPOCH, Optional.empty());
    }

    public static <T> Observation<T> of(T result, Instant at) {
        return new Observation<>(Optional.of(result), at, Optional.empty());
    }

    public Observation<T> failed(LogException cause) {
        return new Observation<>(last, lastAt, Optional.of(cause));
    }

    <R> Observation<R> map(Function<T, R> mapper) {
        return new Observation<>(last.map(mapper), lastAt, failure);
    }

    /** Returns the result of the most recent request; empty if it failed. */
    public Optional<T> current() {
        return failure.isPresent() ? Optional.empty() : last;
    }

    /** Returns whether the most recent request got no response, as opposed to being refused. */
    public boolean isSilent() {
        return failure.filter(
                        cause -> cause.code() == ErrorCode.BROKER_NOT_AVAILABLE || cause.code() == ErrorCode.TIMEOUT)
                .isPresent();
    }

    /** Returns the message of the failure, or an empty string. */
    public String failureText() {
        return failure.map(LogException::getMessage).orElse("");
    }
}

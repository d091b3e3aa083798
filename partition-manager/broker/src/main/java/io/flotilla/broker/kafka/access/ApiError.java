package io.flotilla.broker.kafka.access;

import io.flotilla.broker.kafka.data.DataErrors;
import io.flotilla.protocol.error.LogException;
import io.flotilla.thirdparty.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The result of one part of a request, like Kafka's class of this name.
 *
 * @param message null without an error
 */
record ApiError(Errors error, @Nullable String message) {
    static final ApiError NONE = new ApiError(Errors.NONE, null);

    static ApiError of(Throwable failure) {
        Throwable cause = DataErrors.causeOf(failure);
        return new ApiError(
                cause instanceof LogException refused ? errorOf(refused) : Errors.UNKNOWN_SERVER_ERROR,
                String.valueOf(cause.getMessage()));
    }

    private static Errors errorOf(LogException refused) {
        return switch (refused.code()) {
            case NOT_AUTHORIZED, NOT_AUTHENTICATED -> Errors.CLUSTER_AUTHORIZATION_FAILED;
            case SECURITY_DISABLED -> Errors.SECURITY_DISABLED;
            case INVALID_REQUEST, CONFLICT -> Errors.INVALID_REQUEST;
            case UNSUPPORTED_VERSION -> Errors.UNSUPPORTED_VERSION;
            default -> refused.code().retriable() ? Errors.REQUEST_TIMED_OUT : Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    static ApiError invalid(String why) {
        return new ApiError(Errors.INVALID_REQUEST, why);
    }

    short code() {
        return error.code();
    }
}

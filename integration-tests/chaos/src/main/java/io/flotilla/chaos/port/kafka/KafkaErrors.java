package io.flotilla.chaos.port.kafka;

import io.flotilla.chaos.port.CallResult;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Maps the exceptions of Kafka's clients to outcomes. These clients retry without reporting it, so only errors that
 * every attempt would have got are definite failures.
 */
final class KafkaErrors {
    private static final int MESSAGE_MAX = 200;

    private KafkaErrors() {}

    static <T> CallResult<T> ofSend(Throwable failure) {
        return cause(failure) instanceof RecordTooLargeException
                ? CallResult.fail(text(failure))
                : CallResult.info(text(failure));
    }

    static <T> CallResult<T> ofCall(Throwable failure) {
        Throwable cause = cause(failure);
        boolean certain = cause instanceof InvalidTopicException
                || cause instanceof InvalidPartitionsException
                || cause instanceof InvalidReplicationFactorException
                || cause instanceof InvalidConfigurationException
                || cause instanceof OffsetOutOfRangeException
                || cause instanceof OffsetMetadataTooLarge
                || cause instanceof UnsupportedVersionException;
        return certain ? CallResult.fail(text(failure)) : CallResult.info(text(failure));
    }

    static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** The exception's class stands in for an error code. */
    static String text(Throwable failure) {
        Throwable cause = cause(failure);
        String text = cause instanceof ApiException
                ? cause.getClass().getSimpleName() + ": " + cause.getMessage()
                : cause.toString();
        return text.length() > MESSAGE_MAX ? text.substring(0, MESSAGE_MAX) : text;
    }
}

package io.flotilla.mirror.source;

import java.time.Duration;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** A request to the source has failed. The message says what was asked, and why it failed. */
public final class SourceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What the failure means for the caller. */
    public enum Kind {
        /** The source did not respond in time, or asks for a retry. */
        UNAVAILABLE,
        /** The login or its permissions were rejected. */
        NOT_AUTHORIZED,
        UNKNOWN_TOPIC,
        /** The settings of the client cannot be used. */
        INVALID_SETTINGS,
        OTHER
    }

    private final Kind kind;

    private SourceException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** @param task for example {@code list the topics} */
    static SourceException of(String task, Throwable thrown) {
        Throwable cause = Futures.causeOf(thrown);
        return cause instanceof SourceException known
                ? known
                : new SourceException(kindOf(cause), "the source did not " + task + ": " + messagesOf(cause), cause);
    }

    public static SourceException timeout(String task, Duration timeout) {
        return of(
                task,
                new org.apache.kafka.common.errors.TimeoutException(
                        "no response within " + timeout.toMillis() + " ms"));
    }

    static SourceException invalidSettings(Throwable cause) {
        return new SourceException(Kind.INVALID_SETTINGS, "Kafka's client cannot start: " + messagesOf(cause), cause);
    }

    private static Kind kindOf(Throwable cause) {
        if (cause instanceof UnknownTopicOrPartitionException) {
            return Kind.UNKNOWN_TOPIC;
        }
        if (cause instanceof AuthenticationException || cause instanceof AuthorizationException) {
            return Kind.NOT_AUTHORIZED;
        }
        return cause instanceof RetriableException ? Kind.UNAVAILABLE : Kind.OTHER;
    }

    /** Kafka's client often has the reason in a cause. */
    private static String messagesOf(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(3)
                .map(each -> Objects.requireNonNullElse(
                        each.getMessage(), each.getClass().getSimpleName()))
                .distinct()
                .collect(Collectors.joining(": "));
    }

    public Kind kind() {
        return kind;
    }
}

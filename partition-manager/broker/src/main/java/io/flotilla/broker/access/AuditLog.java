package io.flotilla.broker.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.broker.metrics.Metric;
import io.flotilla.broker.metrics.Samples;
import io.flotilla.protocol.error.LogException;
import io.flotilla.raftlog.tls.HandshakeFailures;
import io.netty.handler.ssl.NotSslRecordException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLongArray;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes changes of access, deletions of records, changes of brokers, and each refusal to the logger {@code flotilla.audit}. A repeated refusal is
 * logged once, and then with its count by {@link #logSummary}.
 */
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger("flotilla.audit");

    /** Distinct refusals logged for each reason between two summaries, so that anonymous clients cannot drown out users. */
    static final int DISTINCT_MAX = 500;

    /** Text from clients is truncated to this many characters. */
    private static final int TEXT_CHARS_MAX = 600;

    /** Why a caller was refused. */
    public enum Reason {
        /** The caller used plain text, or the handshake failed. */
        TLS,
        /** The caller did not log in, or its password was wrong. */
        LOGIN,
        /** No ACL allows the request. */
        RULE,
        /** The user has reached its connection quota. */
        QUOTA;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final AtomicLongArray refused = new AtomicLongArray(Reason.values().length);
    private final AtomicLongArray tolerated = new AtomicLongArray(Reason.values().length);

    /** The logged lines, each with its number of repeats. */
    @GuardedBy("this")
    private final Map<Reason, Map<String, Long>> logged = new EnumMap<>(Reason.class);

    @GuardedBy("this")
    private long suppressed;

    /** @param what names the caller and the action; must not contain a secret */
    @SuppressWarnings("EnumOrdinal") // the counts are not stored
    public void refused(Reason reason, String what) {
        refused.incrementAndGet(reason.ordinal());
        report(reason, "refused: " + what);
    }

    /**
     * Logs a failed TLS handshake. A connection that simply closed is not a refusal, since probes do that.
     *
     * @param other describes the remote end
     */
    public void handshakeFailed(String other, Throwable cause) {
        if (cause instanceof NotSslRecordException) {
            refused(Reason.TLS, other + " does not speak TLS; give it security=optional or required");
        } else if (cause instanceof SSLException) {
            refused(Reason.TLS, "no TLS with " + other + ": " + sanitize(HandshakeFailures.reasonOf(cause)));
        }
    }

    /** Logs what {@code security=required} would have refused. */
    @SuppressWarnings("EnumOrdinal") // the counts are not stored
    void wouldRefuse(Reason reason, String what) {
        tolerated.incrementAndGet(reason.ordinal());
        report(reason, "would be refused: " + what);
    }

    /** Reports connections that are still open. Most were logged only when they connected. */
    void wouldRefuseOpen(long connections) {
        if (connections > 0) {
            LOG.warn(
                    "would be refused: open connections, which `flotilla client list --insecure` lists count={}",
                    connections);
        }
    }

    /** Logs a change when it has succeeded, or when its outcome is unknown. The result completes after that. */
    public static <T> CompletableFuture<T> changing(Requester by, String what, CompletableFuture<T> change) {
        return change.whenComplete((result, failure) -> {
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    if (cause == null) {
                        changed(by, sanitize(what));
                    } else if (!(cause instanceof LogException refused)
                            || refused.code().retriable()) {
                        changed(by, sanitize(what) + " (outcome unknown)");
                    }
                })
                .copy(); // cancelling the stage itself would skip the logging
    }

    public static String trimOf(String topic, int partition, long offset) {
        return "trimmed partition " + topic + "-" + partition + " to offset " + offset;
    }

    public static String deletionOf(String topic) {
        return "deleted topic " + topic;
    }

    static void changed(Requester by, String what) {
        LOG.info(
                "changed: {} by={} host={}",
                escaped(what),
                sanitize(by.principal().text()),
                by.host());
    }

    private void report(Reason reason, String line) {
        synchronized (this) {
            Map<String, Long> repeats = logged.computeIfAbsent(reason, first -> new LinkedHashMap<>());
            if (repeats.computeIfPresent(line, (same, count) -> count + 1) != null) {
                return;
            }
            if (repeats.size() >= DISTINCT_MAX) {
                suppressed++;
                return;
            }
            repeats.put(line, 0L);
        }
        LOG.warn("{}", escaped(line));
    }

    /** Logs how often each refusal was repeated since the last call. One without repeats is logged at once the next time. */
    void logSummary() {
        Map<String, Long> again = new LinkedHashMap<>();
        long others;
        synchronized (this) {
            for (Map<String, Long> repeats : logged.values()) {
                repeats.values().removeIf(count -> count == 0);
                again.putAll(repeats);
                repeats.replaceAll((line, count) -> 0L);
            }
            others = suppressed;
            suppressed = 0;
        }
        again.forEach((line, count) -> LOG.warn("{} count={}", escaped(line), count));
        if (others > 0) {
            LOG.warn(
                    "further refusals are not logged, because {} distinct ones were already logged count={}",
                    DISTINCT_MAX,
                    others);
        }
    }

    @SuppressWarnings("EnumOrdinal") // the counts are not stored
    void report(Samples samples) {
        for (Reason reason : Reason.values()) {
            samples.add(Metric.ACCESS_REFUSED, refused.get(reason.ordinal()), reason.label());
            samples.add(Metric.ACCESS_WOULD_REFUSE, tolerated.get(reason.ordinal()), reason.label());
        }
    }

    /** Truncates and escapes a client's text for one line of a log or terminal. */
    public static String sanitize(String text) {
        return escaped(text.length() <= TEXT_CHARS_MAX ? text : text.substring(0, TEXT_CHARS_MAX) + "...");
    }

    private static String escaped(String text) {
        StringBuilder line = new StringBuilder(text.length());
        text.chars().forEach(each -> {
            int type = Character.getType(each);
            if (type == Character.CONTROL
                    || type == Character.FORMAT
                    || type == Character.LINE_SEPARATOR
                    || type == Character.PARAGRAPH_SEPARATOR) {
                line.append(String.format(Locale.ROOT, "\\u%04x", each));
            } else {
                line.append((char) each);
            }
        });
        return line.toString();
    }
}

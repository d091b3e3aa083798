package io.flotilla.console.login;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.cli.output.Escaping;
import io.flotilla.console.http.Request;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes what one user does to the logger {@code flotilla.audit}. Brokers see only the console's address, and do not log reads.
 *
 * <p>Threading: safe for all threads.
 */
public final class AuditTrail {
    private static final Logger LOG = LoggerFactory.getLogger("flotilla.audit");
    private static final int TEXT_CHARS_MAX = 2_000;
    private static final Duration REPETITION_INTERVAL = Duration.ofMinutes(1);

    private final String user;
    private final LongSupplier nanos;

    @GuardedBy("this")
    private String lastRepeated = "";

    @GuardedBy("this")
    private long lastRepeatedNanos;

    AuditTrail(String user, LongSupplier nanos) {
        this.user = user;
        this.nanos = nanos;
    }

    /** @param what must contain no password and no part of a record */
    public void log(Request request, String what, String outcome) {
        LOG.info("console: {} by={} host={} outcome={}", sanitize(what), sanitize(user), request.address(), outcome);
    }

    /** Runs a read of records and logs it. One that a page repeats is logged once a minute. */
    public <T> T read(Request request, String what, Supplier<T> read) {
        String outcome = "failed";
        try {
            T result = read.get();
            outcome = "ok";
            return result;
        } finally {
            if (isNew(what + request.address() + outcome)) {
                log(request, what, outcome);
            }
        }
    }

    private synchronized boolean isNew(String line) {
        long now = nanos.getAsLong();
        if (line.equals(lastRepeated) && now - lastRepeatedNanos < REPETITION_INTERVAL.toNanos()) {
            return false;
        }
        lastRepeated = line;
        lastRepeatedNanos = now;
        return true;
    }

    private static String sanitize(String text) {
        return Escaping.printable(text.length() <= TEXT_CHARS_MAX ? text : text.substring(0, TEXT_CHARS_MAX) + "...");
    }
}

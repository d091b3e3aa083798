package io.flotilla.broker.kafka;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why Kafka clients are refused. A misconfigured client reconnects many times a second, so each reason is logged once a
 * minute for each address, and the total is limited too.
 *
 * <p>Threading: safe for all threads.
 */
public final class RefusalLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final int LINES_MAX = 20;
    private static final int REASON_LENGTH_MAX = 500;

    @GuardedBy("this")
    private final Set<String> logged = new HashSet<>();

    @GuardedBy("this")
    private long beganNanos = System.nanoTime();

    /** @param reason may contain text from the client */
    public void refused(String host, String reason) {
        String text = reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX))
                .replaceAll("\\p{Cc}", "?");
        if (isNew(host + " " + text)) {
            LOG.warn("refusing a Kafka client: {} (logged once a minute) client={}", text, host);
        }
    }

    private synchronized boolean isNew(String line) {
        long nowNanos = System.nanoTime();
        if (nowNanos - beganNanos >= PERIOD.toNanos()) {
            beganNanos = nowNanos;
            logged.clear();
        }
        return logged.size() < LINES_MAX && logged.add(line);
    }
}

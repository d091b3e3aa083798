package io.flotilla.archive.context;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.protocol.error.LogException;
import io.flotilla.raftlog.background.LogThrottle;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background work of a broker's archive that is failing. It logs each problem when it is new, and then once a minute.
 *
 * <p>Threading: thread-safe.
 */
public final class Problems {
    private static final Logger LOG = LoggerFactory.getLogger(Problems.class);

    static final int SUBJECTS_MAX = 1_000;

    /** Failed work is retried much sooner, so it is no longer this broker's if it has not failed for this long. */
    static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(3);

    /** The kinds of work. */
    public enum Activity {
        UPLOAD("uploading segments"),
        BACKUP("making a restore point"),
        SWEEP("deleting old objects"),
        READ("reading remote records"),
        RESTORE("restoring a partition");

        private final String text;

        Activity(String text) {
            this.text = text;
        }
    }

    private record Key(Activity activity, Object subject) {}

    private record Problem(String message, long firstNanos, long lastNanos) {}

    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private final Map<Key, Problem> problems = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Map<Activity, LogThrottle> throttles = new EnumMap<>(Activity.class);

    public Problems(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** @param subject what the work is done for, such as a partition */
    public void failed(Activity activity, Object subject, Throwable cause) {
        boolean expected = cause instanceof IOException || cause instanceof LogException;
        if (!expected) {
            LOG.error("{} failed unexpectedly subject={}", activity.text, subject, cause);
        }
        failed(activity, subject, expected ? String.valueOf(cause.getMessage()) : cause.toString());
    }

    public synchronized void failed(Activity activity, Object subject, String message) {
        long now = nanoTime.getAsLong();
        forgetOld(now);
        Key key = new Key(activity, subject);
        Problem before = problems.get(key);
        if (before != null || problems.size() < SUBJECTS_MAX) {
            problems.put(key, new Problem(message, before == null ? now : before.firstNanos, now));
        }
        throttles
                .computeIfAbsent(activity, first -> new LogThrottle(now))
                .onFailure(message.substring(message.lastIndexOf(';') + 1), now)
                .ifPresent(since -> LOG.warn("{} failed and will be retried: {}", activity.text, message));
    }

    public synchronized void succeeded(Activity activity, Object subject) {
        if (problems.remove(new Key(activity, subject)) != null && !isFailing(activity)) {
            throttles.remove(activity);
            LOG.info("{} works again", activity.text);
        }
    }

    @GuardedBy("this")
    private boolean isFailing(Activity activity) {
        return problems.keySet().stream().anyMatch(key -> key.activity == activity);
    }

    @GuardedBy("this")
    private void forgetOld(long now) {
        problems.values().removeIf(problem -> now - problem.lastNanos > FORGOTTEN_AFTER.toNanos());
    }

    /** Describes the oldest problem of each activity whose failures have continued for at least this long. */
    public synchronized List<String> lasting(Duration duration) {
        forgetOld(nanoTime.getAsLong());
        Map<Activity, String> found = new EnumMap<>(Activity.class);
        problems.forEach((key, problem) -> {
            if (problem.lastNanos - problem.firstNanos >= duration.toNanos()) {
                found.putIfAbsent(key.activity, key.activity.text + " fails: " + problem.message);
            }
        });
        return List.copyOf(found.values());
    }
}

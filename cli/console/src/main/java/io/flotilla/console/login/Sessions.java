package io.flotilla.console.login;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The browsers that are logged in, by token.
 *
 * <p>Threading: safe for all threads.
 */
final class Sessions implements AutoCloseable {
    static final int SESSIONS_MAX = 32;
    static final Duration IDLE_MAX = Duration.ofMinutes(30);
    static final Duration AGE_MAX = Duration.ofHours(12);

    private static final int TOKEN_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private record Session(Viewer viewer, Runnable release, long startNanos, long usedNanos) {}

    private final LongSupplier nanos;

    /** The least recently used comes first. */
    @GuardedBy("this")
    private final Map<String, Session> byToken = new LinkedHashMap<>(SESSIONS_MAX, 0.75f, true);

    Sessions(LongSupplier nanos) {
        this.nanos = nanos;
    }

    static String randomToken() {
        byte[] bytes = new byte[TOKEN_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /**
     * Starts a session and returns its token. If there are too many, the least recently used one ends.
     *
     * @param release runs when the session ends
     */
    synchronized String start(Viewer viewer, Runnable release) {
        if (byToken.size() >= SESSIONS_MAX) {
            end(byToken.keySet().iterator().next());
        }
        String token = randomToken();
        byToken.put(token, new Session(viewer, release, nanos.getAsLong(), nanos.getAsLong()));
        return token;
    }

    /** Like {@link #find}, for something that the user has done, which keeps the session from being idle. */
    synchronized Optional<Viewer> use(String token) {
        Optional<Viewer> viewer = find(token);
        byToken.computeIfPresent(
                token,
                (same, session) ->
                        new Session(session.viewer(), session.release(), session.startNanos(), nanos.getAsLong()));
        return viewer;
    }

    /** Returns the viewer of a session, and ends all that have expired. */
    synchronized Optional<Viewer> find(String token) {
        long now = nanos.getAsLong();
        byToken.entrySet().stream()
                .filter(session -> now - session.getValue().usedNanos() > IDLE_MAX.toNanos()
                        || now - session.getValue().startNanos() > AGE_MAX.toNanos())
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::end);
        return Optional.ofNullable(byToken.get(token)).map(Session::viewer);
    }

    synchronized void end(String token) {
        Optional.ofNullable(byToken.remove(token))
                .ifPresent(session -> session.release().run());
    }

    @Override
    public synchronized void close() {
        List.copyOf(byToken.keySet()).forEach(this::end);
    }
}

package io.flotilla.console.login;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Allows each address one login attempt at a time, and none for a second after a failed one.
 *
 * <p>Threading: safe for all threads.
 */
final class LoginThrottle {
    /** Attempts in progress and recent failures together. Each attempt occupies one of the server's threads. */
    static final int ADDRESSES_MAX = 8;

    static final Duration PAUSE = Duration.ofSeconds(1);

    private final LongSupplier nanos;

    /** When each address may try again; empty while its attempt is in progress. */
    @GuardedBy("this")
    private final Map<String, OptionalLong> blocked = new HashMap<>();

    LoginThrottle(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns whether the attempt may proceed. If so, {@link #end} must follow. */
    synchronized boolean begin(String address) {
        long now = nanos.getAsLong();
        blocked.values().removeIf(until -> until.isPresent() && now - until.getAsLong() >= 0);
        return blocked.size() < ADDRESSES_MAX && blocked.putIfAbsent(address, OptionalLong.empty()) == null;
    }

    synchronized void end(String address, boolean succeeded) {
        if (succeeded) {
            blocked.remove(address);
        } else {
            blocked.put(address, OptionalLong.of(nanos.getAsLong() + PAUSE.toNanos()));
        }
    }
}

package io.flotilla.broker.access;

import io.flotilla.metadata.access.ScramKeys;
import io.flotilla.metadata.access.ScramMechanism;
import io.flotilla.metadata.access.User;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives SCRAM keys from passwords and verifies passwords against keys, which takes about 20 ms of CPU time. A verified password
 * is cached until its user changes, as an HMAC under a key of this process.
 */
final class Passwords {
    /** Iterations for 128 or more random bits, which cannot be guessed at any speed. This is Kafka's minimum. */
    private static final int ITERATIONS_OF_RANDOM = 4_096;

    /** Iterations for a password that a person chose. This is Kafka's maximum. */
    private static final int ITERATIONS_OF_CHOSEN = 16_384;

    private static final int SALT_BYTES = 24;
    private static final int KEY_BYTES = 32;
    private static final String HMAC = "HmacSHA256";

    /** The fingerprint of a verified password. */
    private static final class CachedPassword {
        private final User user;
        private final byte[] mark;

        CachedPassword(User user, byte[] mark) {
            this.user = user;
            this.mark = mark;
        }
    }

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec key = new SecretKeySpec(randomBytes(KEY_BYTES), HMAC);

    /** By user name; bounded by the number of users. */
    private final Map<String, CachedPassword> proofs = new ConcurrentHashMap<>();

    /** Derives the keys of both mechanisms. This is slow. */
    Map<ScramMechanism, ScramKeys> keysOf(String password, boolean isRandom) {
        Map<ScramMechanism, ScramKeys> keys = new EnumMap<>(ScramMechanism.class);
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            int iterations = isRandom ? ITERATIONS_OF_RANDOM : ITERATIONS_OF_CHOSEN;
            keys.put(mechanism, ScramKeys.ofPassword(mechanism, password, randomBytes(SALT_BYTES), iterations));
        }
        return keys;
    }

    /** Returns keys that match no known password. Like a real user's, their salt and iterations are the same on each call. */
    ScramKeys decoyKeysOf(String name, ScramMechanism mechanism) {
        byte[] salt = Arrays.copyOf(mark("salt " + mechanism + " " + name), SALT_BYTES);
        int iterations = mark("iterations " + name)[0] < 0 ? ITERATIONS_OF_CHOSEN : ITERATIONS_OF_RANDOM;
        return ScramKeys.ofSalted(mechanism, randomBytes(KEY_BYTES), salt, iterations);
    }

    /** Returns quickly whether this password was already verified for the user's current keys. */
    boolean isCached(User user, String password) {
        CachedPassword cachedPassword = proofs.get(user.name());
        return cachedPassword != null
                && cachedPassword.user.equals(user)
                && MessageDigest.isEqual(cachedPassword.mark, fingerprintOf(password));
    }

    /** Returns whether the password is correct. This is slow unless it is cached. */
    boolean verify(User user, String password) {
        if (isCached(user, password)) {
            return true;
        }
        boolean good = !password.isEmpty()
                && user.keys().entrySet().stream()
                        .anyMatch(keys -> keys.getValue().matches(keys.getKey(), password));
        if (good) {
            proofs.put(user.name(), new CachedPassword(user, fingerprintOf(password)));
        }
        return good;
    }

    /** Evicts the cached passwords of deleted users. */
    void retainUsers(Map<String, User> users) {
        proofs.keySet().retainAll(users.keySet());
    }

    /** Returns a value that identifies a password within this process without revealing it. */
    byte[] fingerprintOf(String password) {
        return mark("password " + password);
    }

    private byte[] mark(String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java platform has " + HMAC, impossible);
        }
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}

package io.flotilla.raftlog.compaction;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * A 16-byte fingerprint of a key: a short key itself, or else 127 bits of its SHA-256, so that nobody can construct a
 * collision.
 */
public record KeyFingerprint(long high, long low) {
    private static final int BYTES = 16;

    private static final ThreadLocal<MessageDigest> DIGEST = ThreadLocal.withInitial(() -> {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    });

    public static KeyFingerprint of(byte[] key) {
        if (key.length >= BYTES) {
            ByteBuffer digest = ByteBuffer.wrap(DIGEST.get().digest(key));
            return new KeyFingerprint(digest.getLong() | Long.MIN_VALUE, digest.getLong());
        }
        long high = 0;
        long low = 1; // this bit encodes the length, and never reaches the sign
        for (byte next : key) {
            high = (high << 8) | (low >>> 56);
            low = (low << 8) | (next & 0xff);
        }
        return new KeyFingerprint(high, low);
    }

    /** Returns a well-distributed hash, even for similar keys. */
    long hash(long salt) {
        return mix(mix(high ^ salt) ^ low);
    }

    private static long mix(long bits) {
        long once = (bits ^ (bits >>> 32)) * 0x9E3779B97F4A7C15L;
        long twice = (once ^ (once >>> 29)) * 0x9E3779B97F4A7C15L;
        return twice ^ (twice >>> 32);
    }
}

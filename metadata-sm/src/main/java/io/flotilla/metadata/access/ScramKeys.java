package io.flotilla.metadata.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * A SCRAM credential (RFC 5802, section 3), which verifies a password without containing it. As in Kafka, a password is
 * its UTF-8 bytes, without SASLprep. Keys are compared in constant time and are never printed. Arrays are copied in and
 * out.
 */
public final class ScramKeys {
    private final byte[] salt;
    private final byte[] storedKey;
    private final byte[] serverKey;
    private final int iterations;

    private ScramKeys(byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {
        this.salt = salt.clone();
        this.storedKey = storedKey.clone();
        this.serverKey = serverKey.clone();
        this.iterations = iterations;
    }

    /**
     * Derives the keys, which takes a core some tens of milliseconds.
     *
     * @param salt       1 byte or more
     * @param iterations 1 or more
     */
    public static ScramKeys ofPassword(ScramMechanism mechanism, String password, byte[] salt, int iterations) {
        PBEKeySpec wanted = new PBEKeySpec(password.toCharArray(), salt, iterations, mechanism.keyBytes() * Byte.SIZE);
        try {
            byte[] salted = SecretKeyFactory.getInstance("PBKDF2With" + mechanism.macAlgorithm())
                    .generateSecret(wanted)
                    .getEncoded();
            return ofSalted(mechanism, salted, salt, iterations);
        } catch (GeneralSecurityException missing) {
            throw unavailable(mechanism, missing);
        } finally {
            wanted.clearPassword();
        }
    }

    /**
     * Derives the keys from a password that a client has salted, as Kafka's tools do.
     *
     * @throws Refused with INVALID_REQUEST if the salted password is empty
     */
    public static ScramKeys ofSalted(ScramMechanism mechanism, byte[] saltedPassword, byte[] salt, int iterations) {
        if (saltedPassword.length == 0) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "the salted password is empty; send the " + mechanism.keyBytes() + " bytes that "
                            + mechanism.mechanismName() + " makes of a password",
                    Map.of());
        }
        try {
            Mac mac = Mac.getInstance(mechanism.macAlgorithm());
            mac.init(new SecretKeySpec(saltedPassword, mechanism.macAlgorithm()));
            byte[] clientKey = mac.doFinal("Client Key".getBytes(UTF_8));
            byte[] serverKey = mac.doFinal("Server Key".getBytes(UTF_8));
            byte[] storedKey =
                    MessageDigest.getInstance(mechanism.hashAlgorithm()).digest(clientKey);
            return new ScramKeys(salt, storedKey, serverKey, iterations);
        } catch (GeneralSecurityException missing) {
            throw unavailable(mechanism, missing);
        }
    }

    /** Takes keys that were derived before. */
    public static ScramKeys ofStored(byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {
        return new ScramKeys(salt, storedKey, serverKey, iterations);
    }

    private static IllegalStateException unavailable(ScramMechanism mechanism, GeneralSecurityException cause) {
        return new IllegalStateException(
                "this Java cannot compute " + mechanism.mechanismName() + "; run one with the JDK's own providers",
                cause);
    }

    /** Tells whether these are the keys of this password. It costs as much as deriving them. */
    public boolean matches(ScramMechanism mechanism, String password) {
        return MessageDigest.isEqual(storedKey, ofPassword(mechanism, password, salt, iterations).storedKey);
    }

    public byte[] salt() {
        return salt.clone();
    }

    public byte[] storedKey() {
        return storedKey.clone();
    }

    public byte[] serverKey() {
        return serverKey.clone();
    }

    public int iterations() {
        return iterations;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ScramKeys that
                && iterations == that.iterations
                && Arrays.equals(salt, that.salt)
                && MessageDigest.isEqual(storedKey, that.storedKey)
                && MessageDigest.isEqual(serverKey, that.serverKey);
    }

    /** Leaves the keys out, since a hash code may be printed. */
    @Override
    public int hashCode() {
        return Arrays.hashCode(salt) * 31 + iterations;
    }

    @Override
    public String toString() {
        return "SCRAM keys of " + iterations + " iterations";
    }
}

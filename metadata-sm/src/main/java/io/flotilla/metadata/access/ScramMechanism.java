package io.flotilla.metadata.access;

import java.util.Arrays;
import java.util.Optional;

/** The hash function of a SCRAM credential, with Kafka's code. */
public enum ScramMechanism {
    SHA_256(1, 256),
    SHA_512(2, 512);

    private final byte code;
    private final int bits;

    ScramMechanism(int code, int bits) {
        this.code = (byte) code;
        this.bits = bits;
    }

    public static Optional<ScramMechanism> ofCode(int code) {
        return Arrays.stream(values()).filter(known -> known.code == code).findFirst();
    }

    public static Optional<ScramMechanism> named(String mechanismName) {
        return Arrays.stream(values())
                .filter(known -> known.mechanismName().equals(mechanismName))
                .findFirst();
    }

    /** Returns SASL's name for it, such as {@code SCRAM-SHA-256}. */
    public String mechanismName() {
        return "SCRAM-SHA-" + bits;
    }

    public byte code() {
        return code;
    }

    /** Returns the length of each of its keys. */
    public int keyBytes() {
        return bits / Byte.SIZE;
    }

    String hashAlgorithm() {
        return "SHA-" + bits;
    }

    String macAlgorithm() {
        return "HmacSHA" + bits;
    }
}

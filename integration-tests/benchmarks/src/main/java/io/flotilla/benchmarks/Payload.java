package io.flotilla.benchmarks;

import java.util.Random;

/** Creates incompressible record values, so that MB/s is the number of bytes actually transferred. */
final class Payload {
    private static final long SEED = 1;

    private Payload() {}

    static byte[] ofBytes(int bytes) {
        byte[] payload = new byte[bytes];
        new Random(SEED).nextBytes(payload);
        return payload;
    }
}

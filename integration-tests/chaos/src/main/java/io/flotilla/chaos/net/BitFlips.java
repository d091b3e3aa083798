package io.flotilla.chaos.net;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/**
 * Flips single bits of a stream at positions chosen by a seed. A network card or a switch can do that to a packet whose
 * 16-bit checksum still matches or is recomputed.
 *
 * @param everyBytes from one to the next on average, 1 or more; 0 for none
 */
public record BitFlips(long everyBytes, long seed) {
    /** The first flip falls within this many bytes, so that the fault also shows soon on a quiet link. */
    static final int FIRST_BYTES_MAX = 1_024;

    /** All bytes arrive as they were sent. */
    public static final BitFlips NONE = new BitFlips(0, 0);

    public BitFlips {
        if (everyBytes < 0) {
            throw new IllegalArgumentException("a bit flipped every " + everyBytes + " bytes: must be 0 or more");
        }
    }

    /** Flips the bits of what goes through a link. Threading: confined. */
    static final class Flipper {
        private final BitFlips flips;
        private final SplittableRandom random;
        private long bytesToNext;

        Flipper(BitFlips flips) {
            this.flips = flips;
            this.random = new SplittableRandom(flips.seed);
            this.bytesToNext = flips.everyBytes == 0 ? Long.MAX_VALUE : gap() % FIRST_BYTES_MAX;
        }

        BitFlips flips() {
            return flips;
        }

        /**
         * Changes the remaining bytes in place, as the next ones of the stream; its position stays.
         *
         * @return how many bits were flipped
         */
        int pass(ByteBuffer bytes) {
            int flipped = 0;
            int unseen = bytes.position();
            while (bytesToNext < bytes.limit() - unseen) {
                int index = unseen + (int) bytesToNext;
                bytes.put(index, (byte) (bytes.get(index) ^ (1 << random.nextInt(Byte.SIZE))));
                flipped++;
                unseen = index + 1;
                bytesToNext = gap();
            }
            bytesToNext -= bytes.limit() - unseen;
            return flipped;
        }

        /** Returns the number of bytes between two flips, from zero to twice the average. */
        private long gap() {
            return random.nextLong(2 * flips.everyBytes - 1);
        }
    }
}

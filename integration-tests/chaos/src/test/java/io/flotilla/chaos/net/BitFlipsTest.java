package io.flotilla.chaos.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

class BitFlipsTest {
    private static final int BYTES = 1 << 20;

    @Test
    void shouldFlipSingleBitsAtTheRateAskedFor() {
        byte[] stream = new byte[BYTES];

        int flipped = new BitFlips.Flipper(new BitFlips(1_024, 7)).pass(ByteBuffer.wrap(stream));

        assertThat(flipped).isBetween(900, 1_150);
        assertThat(BitSet.valueOf(stream).cardinality()).isEqualTo(flipped);
    }

    @Test
    void shouldInjectIntoTheSamePlacesHoweverTheStreamIsCut() {
        byte[] whole = new byte[BYTES];
        byte[] pieces = new byte[BYTES];
        var flips = new BitFlips(50, 7);

        new BitFlips.Flipper(flips).pass(ByteBuffer.wrap(whole));
        var flipper = new BitFlips.Flipper(flips);
        for (int from = 0, length = 1; from < BYTES; from += length, length = length % 300 + 1) {
            flipper.pass(ByteBuffer.wrap(pieces, from, Math.min(length, BYTES - from)));
        }

        assertThat(pieces).isEqualTo(whole);
    }

    @Test
    void shouldBeginSoonHoweverRareTheyAre() {
        var flipper = new BitFlips.Flipper(new BitFlips(1L << 40, 7));

        assertThat(flipper.pass(ByteBuffer.allocate(BitFlips.FIRST_BYTES_MAX))).isEqualTo(1);
        assertThat(flipper.pass(ByteBuffer.allocate(BYTES))).isZero();
    }

    @Test
    void shouldLeaveEverythingAsItIsUnlessAsked() {
        byte[] stream = new byte[BYTES];

        assertThat(new BitFlips.Flipper(BitFlips.NONE).pass(ByteBuffer.wrap(stream)))
                .isZero();
        assertThat(stream).containsOnly(0);
    }

    @Test
    void shouldFlipABitOfEachByteAtMost() {
        byte[] stream = new byte[BYTES];

        assertThat(new BitFlips.Flipper(new BitFlips(1, 7)).pass(ByteBuffer.wrap(stream)))
                .isEqualTo(BYTES);
        assertThat(stream).doesNotContain(0);
    }
}

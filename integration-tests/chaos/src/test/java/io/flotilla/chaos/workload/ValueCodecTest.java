package io.flotilla.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.history.Records;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ValueCodecTest {
    private static final byte[] KEY = ValueCodec.key(3);

    private final ValueCodec valueCodec = new ValueCodec(17);

    @Test
    void shouldRecogniseItsValuesOfAnySize() {
        for (int bytes : new int[] {0, 1, 15, 16, 17, 1_000, 1 << 20}) {
            Records read = read(valueCodec.value(5, 77, KEY, bytes, new SplittableRandom(bytes)), KEY);

            assertThat(read.producer(0)).as("%d bytes", bytes).isEqualTo(5);
            assertThat(read.sequence(0)).isEqualTo(77);
        }
    }

    @Test
    void shouldCallAnyOtherBytesForeign() {
        byte[] value = valueCodec.value(5, 77, KEY, 100, new SplittableRandom(1));
        for (int i = 0; i < value.length; i++) {
            byte[] damaged = value.clone();
            damaged[i] ^= 1;
            assertThat(read(damaged, KEY).producer(0)).as("byte %d", i).isEqualTo(Records.FOREIGN);
            byte[] cut = Arrays.copyOf(value, i);
            assertThat(read(cut, KEY).producer(0)).as("length %d", i).isEqualTo(Records.FOREIGN);
        }
        assertThat(read(Arrays.copyOf(value, value.length + 1), KEY).producer(0))
                .isEqualTo(Records.FOREIGN);
        assertThat(read(null, KEY).producer(0)).isEqualTo(Records.FOREIGN);
        assertThat(read(value, null).producer(0)).isEqualTo(Records.FOREIGN);
    }

    @Test
    void shouldCallAValueUnderAnotherKeyForeign() {
        byte[] value = valueCodec.value(5, 77, KEY, 100, new SplittableRandom(1));

        assertThat(read(value, ValueCodec.key(4)).producer(0)).isEqualTo(Records.FOREIGN);
    }

    @Test
    void shouldCallAValueOfAnotherRunForeign() {
        byte[] value = new ValueCodec(18).value(5, 77, KEY, 100, new SplittableRandom(1));

        assertThat(read(value, KEY).producer(0)).isEqualTo(Records.FOREIGN);
    }

    @Test
    void shouldRecognizeATombstoneOnlyByItsHeaderAndUnderItsKey() {
        byte[] id = valueCodec.tombstoneId(5, 77, KEY);
        byte[] value = valueCodec.value(5, 77, KEY, 0, new SplittableRandom(1));
        Records records = new Records();

        valueCodec.add(records, 0, 0, KEY, null, id);
        valueCodec.add(records, 1, 0, ValueCodec.key(4), null, id);
        valueCodec.add(records, 2, 0, KEY, new byte[0], id);
        valueCodec.add(records, 3, 0, KEY, id, null);
        valueCodec.add(records, 4, 0, KEY, null, value);

        assertThat(records).hasToString("[0=5/77 1=-1/-1 2=-1/-1 3=-1/-1 4=-1/-1]");
    }

    private Records read(byte @Nullable [] value, byte @Nullable [] key) {
        Records records = new Records();
        valueCodec.add(records, 0, 0, key, value);
        return records;
    }
}

package io.flotilla.raftlog.partition.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.raftlog.partition.StoredExample;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AdvanceLogStartTest {
    private static final EntryFormat FORMAT = new EntryFormat(new UUID(0x0102030405060708L, 0x090a0b0c0d0e0f10L), 17);

    private static ByteBuffer entry() {
        return FORMAT.advanceLogStart(1_234, 5_000_000_000L);
    }

    @Test
    void shouldKeepTheFormOfVersionOne() throws IOException {
        ByteBuffer stored = StoredExample.read(getClass(), "advance-log-start-1.hex");

        assertThat(entry()).isEqualTo(stored);
        assertThat(FORMAT.decode(stored.asReadOnlyBuffer())).isEqualTo(new AdvanceLogStart(1_234, 5_000_000_000L));
    }

    @Test
    void shouldRefuseAnEntryWithAnyBitChanged() {
        for (int bit = 0; bit < entry().remaining() * 8; bit++) {
            ByteBuffer damaged = entry();
            damaged.put(bit / 8, (byte) (damaged.get(bit / 8) ^ (1 << bit % 8)));

            assertThatThrownBy(() -> FORMAT.decode(damaged)).as("bit %d", bit).isInstanceOf(IOException.class);
        }
    }

    @Test
    void shouldRefuseAnEntryOfAnyOtherLength() {
        int length = entry().remaining();
        for (int cut = 0; cut < length; cut++) {
            ByteBuffer shorter = entry().limit(cut);

            assertThatThrownBy(() -> FORMAT.decode(shorter)).isInstanceOf(IOException.class);
        }
        ByteBuffer longer = ByteBuffer.allocate(length + 1).put(entry()).rewind();
        assertThatThrownBy(() -> FORMAT.decode(longer)).isInstanceOf(IOException.class);
    }
}

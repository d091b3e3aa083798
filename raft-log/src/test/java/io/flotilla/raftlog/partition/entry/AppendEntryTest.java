package io.flotilla.raftlog.partition.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.raftlog.partition.StoredExample;
import io.flotilla.raftlog.partition.TestBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppendEntryTest {
    private static final EntryFormat FORMAT = new EntryFormat(new UUID(0x0102030405060708L, 0x090a0b0c0d0e0f10L), 17);

    private static ByteBuffer entry() {
        return entry(1);
    }

    private static ByteBuffer entry(int featureLevel) {
        return FORMAT.append(featureLevel, 1_234, List.of(TestBatches.of(1_000, "a", "b"), TestBatches.of(2_000, "c")));
    }

    @Test
    void shouldReadWhatItWrote() throws IOException {
        ByteBuffer padded = ByteBuffer.allocate(entry().remaining() + 10);
        padded.position(7).put(entry()).flip().position(7);

        AppendEntry decoded = (AppendEntry) FORMAT.decode(padded.asReadOnlyBuffer());

        assertThat(decoded.proposedAtMillis()).isEqualTo(1_234);
        assertThat(decoded.batches())
                .extracting(RecordBatch::buffer)
                .containsExactly(TestBatches.of(1_000, "a", "b"), TestBatches.of(2_000, "c"));
        assertThat(padded.position()).isEqualTo(7);
    }

    @Test
    void shouldKeepTheFormOfVersionOne() throws IOException {
        ByteBuffer stored = StoredExample.read(getClass(), "append-entry-1.hex");

        assertThat(entry()).isEqualTo(stored);
        assertThat(((AppendEntry) FORMAT.decode(stored)).batches()).hasSize(2);
    }

    @Test
    void shouldSayByItsVersionThatTimesCount() throws IOException {
        assertThat(((AppendEntry) FORMAT.decode(entry())).countsTime()).isFalse();

        ByteBuffer second = entry(2);
        assertThat(((AppendEntry) FORMAT.decode(second)).countsTime()).isTrue();
        assertThat(second.get(4)).isEqualTo((byte) 2);
        assertThatThrownBy(() -> FORMAT.decode(second.put(4, (byte) 5))).hasMessageContaining("run a newer one");
    }

    @ParameterizedTest
    @CsvSource({"4, 2, '{}'", "5, 3, '{1}'"})
    void shouldMarkBatchesForAnySequenceFromLevelFiveOn(int level, byte version, String marked) throws IOException {
        List<ByteBuffer> batches = List.of(TestBatches.of(1_000, "a"), TestBatches.of(2_000, "b"));
        ByteBuffer entry = FORMAT.append(level, 1_234, batches, index -> index == 1);

        AppendEntry decoded = (AppendEntry) FORMAT.decode(entry);

        assertThat(entry.get(4)).isEqualTo(version);
        assertThat(decoded.anySequence()).hasToString(marked);
        assertThat(decoded.keepsTimestamps()).isEqualTo(level == 5);
        assertThat(decoded.batches()).extracting(RecordBatch::buffer).containsExactlyElementsOf(batches);
    }

    @ParameterizedTest
    @CsvSource({"4, 1, false", "5, 3, true"})
    void shouldMarkAPartForAnySequenceFromLevelFiveOn(int level, byte version, boolean marked) throws IOException {
        ByteBuffer entry =
                FORMAT.batchPart(level, 1_234, RecordBatch.at(TestBatches.of(1_000, "a"), 0), true, false, 30, 20);

        BatchPart decoded = (BatchPart) FORMAT.decode(entry);

        assertThat(entry.get(4)).isEqualTo(version);
        assertThat(decoded.anySequence()).isEqualTo(marked);
        assertThat(decoded.position()).isEqualTo(30);
    }

    @Test
    void shouldRefuseAnEntryOfAnotherPartition() {
        UUID topicId = new UUID(0x0102030405060708L, 0x090a0b0c0d0e0f10L);

        assertThatThrownBy(() -> new EntryFormat(topicId, 18).decode(entry()))
                .hasMessage("entry of partition %s-17 in the log of %s-18", topicId, topicId);
        assertThatThrownBy(() -> new EntryFormat(new UUID(1, 1), 17).decode(entry()))
                .hasMessageContaining("in the log of");
    }

    @Test
    void shouldRefuseAnEntryWithAnyByteChanged() {
        Random random = new Random(11);
        for (int at = 0; at < entry().remaining(); at++) {
            ByteBuffer damaged = entry();
            damaged.put(at, (byte) (damaged.get(at) ^ (1 << random.nextInt(8))));
            if (isOutsideEveryChecksum(at)) {
                continue;
            }

            assertThatThrownBy(() -> FORMAT.decode(damaged)).as("byte %d", at).isInstanceOf(IOException.class);
        }
    }

    /** Base offset and leader epoch of a batch are set anew when it is applied. */
    private static boolean isOutsideEveryChecksum(int at) {
        int first = EntryHeader.BYTES + Integer.BYTES;
        int second = first + TestBatches.of(1_000, "a", "b").remaining() + Integer.BYTES;
        int inBatch = at >= second ? at - second : at - first;
        return (inBatch >= 0 && inBatch < 8) || (inBatch >= 12 && inBatch < 16);
    }

    @Test
    void shouldRefuseAnEntryOfAnyOtherLength() {
        for (int length = 0; length < entry().remaining(); length++) {
            ByteBuffer cut = entry().limit(length);

            assertThatThrownBy(() -> FORMAT.decode(cut)).isInstanceOf(IOException.class);
        }
        ByteBuffer longer =
                ByteBuffer.allocate(entry().remaining() + 1).put(entry()).rewind();
        assertThatThrownBy(() -> FORMAT.decode(longer)).isInstanceOf(IOException.class);
    }
}

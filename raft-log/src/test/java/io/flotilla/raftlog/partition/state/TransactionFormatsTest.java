package io.flotilla.raftlog.partition.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.protocol.record.TransactionMarker;
import io.flotilla.raftlog.partition.TestBatches;
import io.flotilla.raftlog.partition.entry.AppendEntry;
import io.flotilla.raftlog.partition.entry.EntryFormat;
import io.flotilla.raftlog.partition.rules.EndedTransaction;
import io.flotilla.raftlog.partition.rules.OpenTransaction;
import io.flotilla.raftlog.partition.rules.TransactionOffsets;
import io.flotilla.raftlog.partition.rules.TransactionTable;
import io.flotilla.raftlog.segment.Extent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TransactionFormatsTest {
    private static final TransactionTable.State TABLE = new TransactionTable.State(
            List.of(new OpenTransaction(1, (short) 2, 3, 4, 5, 6)),
            List.of(new EndedTransaction(7, (short) 8, 9, 10, 11)),
            new TransactionOffsets(9, 7, 5));

    @Test
    void shouldKeepTheStoredFormOfATable() {
        ByteBuffer stored = ByteBuffer.wrap(HexFormat.of()
                .parseHex("000000000000000900000000000000070000000000000005000000010000000000000001"
                        + "000200000000000000030000000000000004000000000000000500000000000000060000"
                        + "00010000000000000007000800000000000000090000000a000000000000000b"));
        ByteBuffer written = ByteBuffer.allocate(TransactionTableFormat.bytesOf(TABLE));

        TransactionTableFormat.encode(written, TABLE);

        assertThat(written.flip()).isEqualTo(stored);
        assertThat(TransactionTableFormat.decode(stored)).isEqualTo(TABLE);
    }

    @Test
    void shouldKeepTransactionNumbersAndConditionsThroughASideloadedEntry() throws IOException {
        EntryFormat format = new EntryFormat(new UUID(1, 2), 0);
        List<ByteBuffer> batches = List.of(
                TestBatches.of(1, "plain"),
                new TransactionMarker(1, (short) 0, true, 1).toBatch(1).buffer());
        AppendEntry entry = (AppendEntry) format.decode(format.append(
                6, 3, batches, index -> index == 1, index -> 42L * index, index -> index == 0 ? 1L << 40 : -1));

        EntryPointer pointer =
                EntryPointer.decode(new EntryPointer(new Extent(0, 0, 150, 0, 2, 9), 1 << 20, entry).encode());
        AppendEntry read = (AppendEntry) format.decode(format.append(pointer.with(
                batches.stream().map(batch -> RecordBatch.at(batch, 0)).toList())));

        assertThat(read.transactions()).containsExactly(0L, 42L);
        assertThat(read.expectedEnds()).containsExactly(1L << 40, -1L);
        assertThat(read.anySequence().stream()).containsExactly(1);
    }
}

package io.flotilla.raftlog.partition.state;

import io.flotilla.raftlog.partition.rules.EndedTransaction;
import io.flotilla.raftlog.partition.rules.OpenTransaction;
import io.flotilla.raftlog.partition.rules.TransactionOffsets;
import io.flotilla.raftlog.partition.rules.TransactionTable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The transactions in a checkpoint.
 *
 * <table>
 *   <caption>Integers big-endian</caption>
 *   <tr><th>Bytes</th><th>Field</th></tr>
 *   <tr><td>8, 8, 8</td><td>the components of {@link TransactionOffsets}</td></tr>
 *   <tr><td>4</td><td>number of open transactions, then the components of each {@link OpenTransaction} (8, 2, 8, 8, 8, 8)</td></tr>
 *   <tr><td>4</td><td>number of ended ones, then the components of each {@link EndedTransaction} (8, 2, 8, 4, 8)</td></tr>
 * </table>
 */
final class TransactionTableFormat {
    private static final int FIXED_BYTES = 32;
    private static final int OPEN_BYTES = 42;
    private static final int ENDED_BYTES = 30;

    private TransactionTableFormat() {}

    static int bytesOf(TransactionTable.State state) {
        return FIXED_BYTES + state.open().size() * OPEN_BYTES + state.ended().size() * ENDED_BYTES;
    }

    static void encode(ByteBuffer file, TransactionTable.State state) {
        TransactionOffsets offsets = state.offsets();
        file.putLong(offsets.lastMarker()).putLong(offsets.lastAbort()).putLong(offsets.recordsEnd());
        file.putInt(state.open().size());
        for (OpenTransaction open : state.open()) {
            file.putLong(open.producerId()).putShort(open.epoch()).putLong(open.number());
            file.putLong(open.firstOffset()).putLong(open.endOffset()).putLong(open.startMillis());
        }
        file.putInt(state.ended().size());
        for (EndedTransaction ended : state.ended()) {
            file.putLong(ended.producerId()).putShort(ended.epoch()).putLong(ended.number());
            file.putInt(ended.coordinatorEpoch()).putLong(ended.atMillis());
        }
    }

    static TransactionTable.State decode(ByteBuffer file) {
        TransactionOffsets offsets = new TransactionOffsets(file.getLong(), file.getLong(), file.getLong());
        List<OpenTransaction> open = new ArrayList<>();
        for (int left = file.getInt(); left > 0; left--) {
            open.add(new OpenTransaction(
                    file.getLong(), file.getShort(), file.getLong(), file.getLong(), file.getLong(), file.getLong()));
        }
        List<EndedTransaction> ended = new ArrayList<>();
        for (int left = file.getInt(); left > 0; left--) {
            ended.add(new EndedTransaction(
                    file.getLong(), file.getShort(), file.getLong(), file.getInt(), file.getLong()));
        }
        return new TransactionTable.State(open, ended, offsets);
    }
}

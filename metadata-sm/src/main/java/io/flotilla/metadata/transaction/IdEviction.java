package io.flotilla.metadata.transaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the idle transactional ids that are forgotten when a new one does not fit. Those that never had a transaction go first,
 * because an idle Flink sink leaves one at each checkpoint, and then the least recently used.
 */
public final class IdEviction {
    /** One eviction frees a hundredth of the limits, so that it is not repeated for every new id. */
    private static final int IDS_KEPT = TransactionLimits.IDS_MAX / 100 * 99;

    private static final long BYTES_KEPT = TransactionLimits.NEW_ID_BYTES_MAX / 100 * 99;

    /** The newest tenth goes last, even if unused: its producers may be about to begin their first transactions. */
    private static final int NEWEST_DIVISOR = 10;

    private IdEviction() {}

    /** Returns the ids to forget; none if there is space. */
    public static List<Transaction> select(Transactions transactions) {
        List<Transaction> idle = new ArrayList<>(transactions.all());
        idle.removeIf(each -> each.state().isActive());
        idle.sort(Comparator.comparingLong(Transaction::usedMillis));
        idle.subList(0, idle.size() - idle.size() / NEWEST_DIVISOR)
                .sort(Comparator.comparing(each -> each.number() > 0));

        int count = 0;
        long bytes = transactions.bytes();
        while (count < idle.size() && (transactions.size() - count > IDS_KEPT || bytes > BYTES_KEPT)) {
            bytes -= idle.get(count++).bytes();
        }
        return List.copyOf(idle.subList(0, count));
    }
}

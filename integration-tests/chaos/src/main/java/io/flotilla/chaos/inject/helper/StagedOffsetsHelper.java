package io.flotilla.chaos.inject.helper;

import io.flotilla.metadata.transaction.Transaction;
import io.flotilla.metadata.transaction.TransactionRules;
import java.util.TreeMap;

/** The helper of P26. */
public class StagedOffsetsHelper extends CountingHelper {
    public void commitAll(TransactionRules.Offsets groups, Transaction transaction) {
        new TreeMap<>(transaction.offsets()).forEach((group, offsets) -> {
            if (!offsets.isEmpty()) {
                groups.commit(group, offsets);
            }
        });
    }
}

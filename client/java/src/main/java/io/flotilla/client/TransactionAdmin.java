package io.flotilla.client;

import java.util.List;

/**
 * Describes and aborts transactions. Calls fail with a {@code LogException}, for example TIMEOUT.
 *
 * <p>Threading: thread-safe; calls block.
 */
public interface TransactionAdmin {
    /**
     * The transactions that the caller may describe.
     *
     * @param transactions sorted by id; at most 10,000
     * @param omittedCount how many more there are
     * @param hanging those that are open in a partition, and that the coordinator will never end
     */
    record Listing(List<TransactionDescription> transactions, int omittedCount, List<OpenTransaction> hanging) {
        public Listing {
            transactions = List.copyOf(transactions);
            hanging = List.copyOf(hanging);
        }
    }

    /** @param includeIdle whether to include the ids whose transaction is not open or being completed */
    Listing list(boolean includeIdle);

    /** @throws io.flotilla.protocol.error.LogException UNKNOWN_TRANSACTIONAL_ID */
    TransactionDescription describe(String id);

    /**
     * Aborts the open transaction of an id, and returns whether there was one. Its producer can continue with another.
     *
     * @throws io.flotilla.protocol.error.LogException UNKNOWN_TRANSACTIONAL_ID
     */
    boolean abort(String id);

    /** Aborts the hanging transaction of a partition, and returns whether there was one. */
    boolean abortHanging(TopicPartition partition);
}

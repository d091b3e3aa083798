package io.flotilla.client;

import java.time.Duration;
import java.util.List;

/**
 * Writes records and consumer offsets in transactions: consumers see all of a transaction's records, in any partitions, or none.
 *
 * <p><b>Errors:</b> an exception of the application aborts the transaction and is thrown as it is. Any other failure is a {@code
 * LogException} whose detail {@code outcome} is {@code aborted}, or {@code unknown} if the commit got no response. The producer can
 * run the next transaction in both cases, unless the code is PRODUCER_FENCED (another producer has its id) or
 * UNKNOWN_TRANSACTIONAL_ID (the id has expired).
 *
 * <p><b>Threading:</b> one transaction at a time; concurrent use fails with {@link java.util.ConcurrentModificationException}.
 */
public interface TransactionalProducer extends AutoCloseable {
    /** What a transaction does. */
    @FunctionalInterface
    interface Work<E extends Exception> {
        void run(Transaction transaction) throws E;
    }

    /** What a transaction does with the records of one poll. */
    @FunctionalInterface
    interface Step<E extends Exception> {
        void run(List<ConsumerRecord> records, Transaction transaction) throws E;
    }

    /** Runs the work in a transaction, which commits when the work returns and is aborted if it throws. */
    <E extends Exception> void inTransaction(Work<E> work) throws E;

    /**
     * Polls the consumer, and runs the step in a transaction that also commits the consumer's offsets. If the transaction does not
     * commit, the same records are polled again, by this consumer or by their partition's next owner. So each record has its effect
     * exactly once.
     *
     * <p>The first call turns the consumer's automatic commits off.
     *
     * @param consumer from {@link FlotillaClient#groupConsumer(GroupSettings)}
     * @param timeout as in {@link GroupConsumer#poll}; without records the step does not run
     * @return the number of records that were processed
     */
    <E extends Exception> int process(GroupConsumer consumer, Duration timeout, Step<E> step) throws E;

    /** May be called more than once. A transaction that is still open is aborted by its timeout, or by the id's next producer. */
    @Override
    void close();
}

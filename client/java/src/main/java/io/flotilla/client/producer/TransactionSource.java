package io.flotilla.client.producer;

/** Tells a transactional producer which transaction its batches belong to. Any thread may call it. */
public interface TransactionSource {
    String transactionalId();

    /** Returns the id and epoch that name the current transaction. */
    ProducerIdAndEpoch current();
}

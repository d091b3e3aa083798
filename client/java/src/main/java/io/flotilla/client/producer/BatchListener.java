package io.flotilla.client.producer;

/**
 * Is notified of the life cycle of batches.
 *
 * <p>Threading: called by the sender thread.
 */
interface BatchListener {
    /** A batch is being sent or resent. */
    void sending(ProducerBatch batch, int bytes);

    /** A batch is too large for its partition, and is being split. */
    void split(ProducerBatch batch);

    /** Called just before the batch's futures complete. It is the batch's last event. */
    void acknowledged(ProducerBatch batch);

    /** Called just before the batch's futures fail. It is the batch's last event. */
    void failed(ProducerBatch batch);
}

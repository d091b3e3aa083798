package io.flotilla.client.producer;

/**
 * The id and epoch under which a producer numbers its batches.
 *
 * @param producerId unique in the cluster, and never reused
 * @param transactional whether the batches are part of the transaction that these values name
 */
public record ProducerIdAndEpoch(long producerId, short producerEpoch, boolean transactional) {
    ProducerIdAndEpoch(long producerId, short producerEpoch) {
        this(producerId, producerEpoch, false);
    }
}

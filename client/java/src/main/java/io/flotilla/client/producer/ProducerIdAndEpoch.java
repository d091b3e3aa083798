package io.flotilla.client.producer;

/**
 * The id and epoch under which a producer numbers its batches.
 *
 * @param producerId unique in the cluster, and never reused
 */
record ProducerIdAndEpoch(long producerId, short producerEpoch) {}

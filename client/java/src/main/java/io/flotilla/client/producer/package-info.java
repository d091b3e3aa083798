/**
 * The idempotent producer. Internal.
 *
 * <p>{@code send} runs on the caller's thread: {@link io.flotilla.client.producer.Partitioner} chooses the partition,
 * {@link io.flotilla.client.producer.BufferBudget} applies backpressure, and
 * {@link io.flotilla.client.producer.RecordAccumulator} collects records into batches.
 *
 * <p>Everything else runs on the producer's single sender thread. A {@link io.flotilla.client.producer.PartitionSender}
 * keeps a {@link io.flotilla.client.producer.LeaderLane} open and drains the partition's
 * {@link io.flotilla.client.producer.SendQueue}. The queue follows {@link io.flotilla.client.producer.InFlightWindow},
 * which has the pure rules for sequence numbers, ordering and retries, and splits batches that exceed a lowered
 * {@link io.flotilla.client.producer.BatchLimit}. {@link io.flotilla.client.producer.PartitionSenders} retires idle
 * senders. {@link io.flotilla.client.producer.TopicIdTracker} detects a recreated topic, to which pending batches are
 * then sent. {@link io.flotilla.client.producer.ShutdownFlusher} flushes open producers when the JVM exits.
 */
@NullMarked
package io.flotilla.client.producer;

import org.jspecify.annotations.NullMarked;
